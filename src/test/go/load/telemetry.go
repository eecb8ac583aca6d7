package main

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math/rand"
	"net/http"
	"os"
	"regexp"
	"slices"
	"sync/atomic"
	"time"

	"github.com/google/uuid"
	"google.golang.org/protobuf/encoding/protowire"
)

const reportInterval = 30 * time.Second

// pointTime is the path of field numbers to time_unix_nano in an OTLP metrics request: resource,
// scope, metric, gauge or sum or histogram, data point, time.
var pointTime = [][]protowire.Number{{1}, {2}, {2}, {5, 7, 9}, {1}, {3}}

var instanceID = regexp.MustCompile(`service\.instance\.id\x12&\n\$([0-9a-f-]{36})`)

// telemetry replays a real collector's metrics report for each agent, with its ID and the time.
type telemetry struct {
	url      string
	token    string
	recorded []byte
	id       []byte
	accepted atomic.Int64
	failed   atomic.Int64
}

func newTelemetry(file, url, token string) (*telemetry, error) {
	zipped, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	reader, err := gzip.NewReader(bytes.NewReader(zipped))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	recorded, err := io.ReadAll(reader)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	match := instanceID.FindSubmatch(recorded)
	if match == nil {
		return nil, errors.New(file + " has no service.instance.id")
	}
	return &telemetry{url: url + "/otlp/v1/metrics", token: token, recorded: recorded, id: match[1]}, nil
}

// start lets all agents report, over this many keep-alive connections.
func (t *telemetry) start(agents []*agent, connections int) {
	clients := make([]*http.Client, min(connections, len(agents)))
	for i := range clients {
		transport := &http.Transport{TLSClientConfig: anyCertificate, MaxConnsPerHost: 1}
		clients[i] = &http.Client{Transport: transport, Timeout: 10 * time.Second}
	}
	for i, a := range agents {
		go func() {
			time.Sleep(time.Duration(rand.Int63n(int64(reportInterval))))
			for ticks := time.Tick(reportInterval); ; <-ticks {
				if t.post(clients[i%len(clients)], a) {
					t.accepted.Add(1)
				} else {
					t.failed.Add(1)
				}
			}
		}()
	}
}

// post is false for a report that the server discarded, which has 200 with a reason in the body.
func (t *telemetry) post(client *http.Client, a *agent) bool {
	report := bytes.ReplaceAll(t.recorded, t.id, []byte(uuid.UUID(a.uid).String()))
	overwrite(report, pointTime, uint64(time.Now().UnixNano()))
	var zipped bytes.Buffer
	writer, _ := gzip.NewWriterLevel(&zipped, gzip.HuffmanOnly)
	if _, err := writer.Write(report); err != nil || writer.Close() != nil {
		return false
	}
	request, err := http.NewRequest(http.MethodPost, t.url, &zipped)
	if err != nil {
		return false
	}
	request.Header.Set("Authorization", "Bearer "+t.token)
	request.Header.Set("Content-Type", "application/x-protobuf")
	request.Header.Set("Content-Encoding", "gzip")
	response, err := client.Do(request)
	if err != nil {
		return false
	}
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	return err == nil && response.StatusCode == http.StatusOK && len(body) == 0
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
