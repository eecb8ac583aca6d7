package main

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/tls"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptrace"
	"os"
	"regexp"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/google/uuid"
	"google.golang.org/protobuf/encoding/protowire"
)

// reportTimeout is that of the collector's exporter, for the connection and the response together.
const reportTimeout = 10 * time.Second

const reportInterval = 30 * time.Second

// pointTime is the path of field numbers to time_unix_nano in an OTLP metrics request: resource,
// scope, metric, gauge or sum or histogram, data point, time.
var pointTime = [][]protowire.Number{{1}, {2}, {2}, {5, 7, 9}, {1}, {3}}

var instanceID = regexp.MustCompile(`service\.instance\.id\x12&\n\$([0-9a-f-]{36})`)

// compressors are reused, because a new one allocates a megabyte on the cores of the server.
var compressors = sync.Pool{New: func() any { return must(gzip.NewWriterLevel(nil, gzip.HuffmanOnly)) }}

// telemetry replays a real collector's metrics report for each agent, with its ID and the time.
type telemetry struct {
	url      string
	token    string
	recorded []byte
	id       []byte
	cancel   context.CancelFunc
	running  sync.WaitGroup
	accepted atomic.Int64
	// kept counts the agents whose last report went over a connection that was already open.
	kept   atomic.Int64
	mu     sync.Mutex
	failed map[string]int
}

func newTelemetry(url, token string) *telemetry {
	return &telemetry{url: url + "/otlp/v1/metrics", token: token, cancel: func() {}, failed: map[string]int{}}
}

func (t *telemetry) read(file string) error {
	zipped, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	reader, err := gzip.NewReader(bytes.NewReader(zipped))
	if err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	if t.recorded, err = io.ReadAll(reader); err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	match := instanceID.FindSubmatch(t.recorded)
	if match == nil {
		return errors.New(file + " has no service.instance.id")
	}
	t.id = match[1]
	return nil
}

// start lets all agents report, over at most this many keep-alive connections.
func (t *telemetry) start(file string, agents []*agent, connections int) error {
	if err := t.read(file); err != nil {
		return err
	}
	clients := make([]*http.Client, min(connections, len(agents)))
	for i := range clients {
		// As a collector's exporter, it offers h2 by ALPN.
		transport := &http.Transport{
			TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, ForceAttemptHTTP2: true,
			TLSHandshakeTimeout: reportTimeout, MaxConnsPerHost: 1,
		}
		clients[i] = &http.Client{Transport: transport, Timeout: reportTimeout}
	}
	var reporting context.Context
	reporting, t.cancel = context.WithCancel(context.Background())
	for i, a := range agents {
		t.running.Go(func() {
			wasKept := false
			every(reporting, reportInterval, func() {
				isKept, failure := t.post(clients[i%len(clients)], a)
				t.count(failure, wasKept, isKept)
				wasKept = isKept
			})
		})
	}
	return nil
}

func (t *telemetry) stop() {
	t.cancel()
	t.running.Wait()
}

func (t *telemetry) count(failure string, wasKept, isKept bool) {
	if isKept && !wasKept {
		t.kept.Add(1)
	} else if wasKept && !isKept {
		t.kept.Add(-1)
	}
	if failure == "" {
		t.accepted.Add(1)
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.failed[failure]++
}

// failures counts the failed reports by reason.
func (t *telemetry) failures() map[string]int {
	t.mu.Lock()
	defer t.mu.Unlock()
	return maps.Clone(t.failed)
}

// post says whether the connection was already open, and why the report failed, if it did.
func (t *telemetry) post(client *http.Client, a *agent) (bool, string) {
	var connected, reused atomic.Bool
	trace := &httptrace.ClientTrace{
		GetConn: func(string) {
			connected.Store(false)
			reused.Store(false)
		},
		GotConn: func(info httptrace.GotConnInfo) {
			connected.Store(true)
			reused.Store(info.Reused)
		},
	}
	request := must(http.NewRequestWithContext(
		httptrace.WithClientTrace(context.Background(), trace), http.MethodPost, t.url, t.report(a)))
	request.Header.Set("Authorization", "Bearer "+t.token)
	request.Header.Set("Content-Type", "application/x-protobuf")
	request.Header.Set("Content-Encoding", "gzip")
	response, err := client.Do(request)
	var body []byte
	if err == nil {
		body, err = io.ReadAll(response.Body)
		_ = response.Body.Close()
	}
	switch {
	case err != nil && !connected.Load():
		return false, "no connection: " + cause(err)
	case err != nil:
		return reused.Load(), "no response: " + cause(err)
	case response.StatusCode != http.StatusOK:
		return reused.Load(), fmt.Sprintf("status %d", response.StatusCode)
	case len(body) > 0:
		// A discarded report has 200, and the reason as the only text of a partial success.
		return reused.Load(), "status 200: " + string(body[min(4, len(body)):])
	}
	return reused.Load(), ""
}

// cause is without the addresses, which differ for each connection.
func cause(err error) string {
	if os.IsTimeout(err) {
		return "timeout"
	}
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	return err.Error()
}

func (t *telemetry) report(a *agent) io.Reader {
	report := bytes.ReplaceAll(t.recorded, t.id, []byte(uuid.UUID(a.uid).String()))
	overwrite(report, pointTime, uint64(time.Now().UnixNano()))
	var zipped bytes.Buffer
	writer := compressors.Get().(*gzip.Writer)
	defer compressors.Put(writer)
	writer.Reset(&zipped)
	must(writer.Write(report))
	exitOn(writer.Close())
	return &zipped
}

// overwrite sets every fixed64 field at the path, in place.
func overwrite(message []byte, path [][]protowire.Number, value uint64) {
	for len(message) > 0 {
		number, kind, tagSize := protowire.ConsumeTag(message)
		field := message[tagSize:]
		onPath := slices.Contains(path[0], number)
		if onPath && len(path) == 1 && kind == protowire.Fixed64Type {
			binary.LittleEndian.PutUint64(field, value)
		} else if onPath && len(path) > 1 && kind == protowire.BytesType {
			inner, _ := protowire.ConsumeBytes(field)
			overwrite(inner, path[1:], value)
		}
		message = field[protowire.ConsumeFieldValue(number, kind, field):]
	}
}
