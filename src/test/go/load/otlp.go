package main

import (
	"encoding/binary"
	"math"
	"slices"
	"time"

	"google.golang.org/protobuf/encoding/protowire"
)

// path has the field numbers that are followed at each level of a message.
type path [][]protowire.Number

// Through resource, scope, metric, gauge (5) or sum (7) or histogram (9), and data point; or to a log record.
var (
	pointStarts = path{{1}, {2}, {2}, {5, 7, 9}, {1}, {2}}
	pointTimes  = path{{1}, {2}, {2}, {5, 7, 9}, {1}, {3}}
	sums        = path{{1}, {2}, {2}, {7}}
	logTimes    = path{{1}, {2}, {2}, {1, 11}}
)

// visit calls found with the bytes of each field at the path, which are a part of the message.
func visit(message []byte, to path, found func(value []byte)) {
	for len(message) > 0 {
		number, kind, tagSize := protowire.ConsumeTag(message)
		end := tagSize + protowire.ConsumeFieldValue(number, kind, message[tagSize:])
		value := message[tagSize:end]
		message = message[end:]
		if !slices.Contains(to[0], number) {
			continue
		}
		if kind == protowire.BytesType {
			value, _ = protowire.ConsumeBytes(value)
		}
		if len(to) == 1 {
			found(value)
		} else {
			visit(value, to[1:], found)
		}
	}
}

// reportTemplate is an OTLP metrics request with the offsets of its times and counters, which all have eight bytes.
type reportTemplate struct {
	body                          []byte
	started                       time.Time
	uptime                        time.Duration
	starts, times, items, seconds []int
}

func newReportTemplate(body []byte) *reportTemplate {
	t := &reportTemplate{body: body}
	addTo := func(offsets *[]int) func([]byte) {
		return func(value []byte) { *offsets = append(*offsets, cap(body)-cap(value)) }
	}
	visit(body, pointStarts, addTo(&t.starts))
	visit(body, pointTimes, addTo(&t.times))
	visit(body, sums, func(sum []byte) {
		// Only a monotonic sum has field 3.
		visit(sum, path{{3}}, func([]byte) {
			visit(sum, path{{1}, {6}}, addTo(&t.items))
			visit(sum, path{{1}, {4}}, addTo(&t.seconds))
		})
	})
	earliest := uint64(math.MaxInt64)
	for _, at := range t.starts {
		earliest = min(earliest, t.number(at))
	}
	t.started = time.Unix(0, int64(earliest))
	t.uptime = time.Duration(t.number(t.times[0]) - earliest)
	return t
}

func (t *reportTemplate) number(at int) uint64 {
	return binary.LittleEndian.Uint64(t.body[at:])
}

// fill turns a copy of the body into the report of a collector that has handled a multiple of the recorded items.
func (t *reportTemplate) fill(report []byte, started, now time.Time, multiple float64) {
	put := func(at int, value uint64) { binary.LittleEndian.PutUint64(report[at:], value) }
	for _, at := range t.starts {
		put(at, uint64(started.UnixNano()))
	}
	for _, at := range t.times {
		put(at, uint64(now.UnixNano()))
	}
	for _, at := range t.items {
		put(at, uint64(float64(t.number(at))*multiple))
	}
	for _, at := range t.seconds {
		put(at, math.Float64bits(math.Float64frombits(t.number(at))*now.Sub(started).Seconds()/t.uptime.Seconds()))
	}
}
