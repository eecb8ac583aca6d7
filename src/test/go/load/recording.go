package main

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
	"time"

	"github.com/open-telemetry/opamp-go/protobufs"
	"google.golang.org/protobuf/proto"
)

// A marker is a value in a host's attributes or configuration that differs between hosts or
// revisions. All values of a name have one length, so that they can be replaced in encoded messages.
var marker = regexp.MustCompile(`bench-([a-z]+)-[0-9]+`)

// rejectedTenant is the value of an exporter's header for which the gateway responds Unauthenticated.
const rejectedTenant = "bench-tenant-401"

var instanceID = regexp.MustCompile(`service\.instance\.id\x12&\n\$([0-9a-f-]{36})`)

// recording is what one supervisor and its collectors sent. Every agent replays it as its own.
type recording struct {
	InstanceID string
	// Introduction is the first message, and Components the one with the whole component list.
	Introduction, Components []byte
	// First has no collector to stop, and the gateway rejects the data of Rejected.
	First, Change, Rejected script
}

// script is what follows the offer of a configuration.
type script struct {
	Offered time.Time
	Steps   []step
	// Report is the new collector's last metrics report, and Errors its log about rejected data.
	Report, Errors []byte
	report         *reportTemplate
}

type step struct {
	At   time.Time
	Kind stepKind
	Body []byte
}

type stepKind string

const (
	messageStep stepKind = "message"
	appliedStep stepKind = "applied"
	metricsStep stepKind = "metrics"
	logsStep    stepKind = "logs"
	// startStep is the start of the new collector's process.
	startStep stepKind = "start"
)

func readRecording(file string, reportInterval time.Duration) *recording {
	var r recording
	exitOn(json.Unmarshal(must(os.ReadFile(file)), &r))
	for _, s := range []*script{&r.First, &r.Change, &r.Rejected} {
		s.report = newReportTemplate(s.Report)
		for i, each := range s.Steps {
			if each.Kind == messageStep || each.Kind == appliedStep {
				s.Steps[i].Body = withFleetValues(each.Body, reportInterval)
			}
		}
	}
	return &r
}

var recorderAddress = regexp.MustCompile(`http://([0-9.:]+)/otlp/`)

// withFleetValues replaces the recorder's address and interval in an effective configuration,
// because the server compares that with what it has offered.
func withFleetValues(recorded []byte, reportInterval time.Duration) []byte {
	message := decode(recorded)
	for _, file := range message.GetEffectiveConfig().GetConfigMap().GetConfigMap() {
		if match := recorderAddress.FindStringSubmatch(string(file.Body)); match != nil {
			file.Body = []byte(strings.NewReplacer(
				"http://"+match[1], "https://myriarch.example",
				match[1], "gateway.example.com:4317",
				" interval: 5000", fmt.Sprint(" interval: ", reportInterval.Milliseconds()),
			).Replace(string(file.Body)))
		}
	}
	return must(proto.Marshal(message))
}

// minimalRecording has only a description and a status. Its self-telemetry is this gzipped report, if any.
func minimalRecording(reportFile string) *recording {
	applied := must(proto.Marshal(&protobufs.AgentToServer{
		RemoteConfigStatus: &protobufs.RemoteConfigStatus{Status: protobufs.RemoteConfigStatuses_RemoteConfigStatuses_APPLIED},
	}))
	r := &recording{Introduction: must(proto.Marshal(&protobufs.AgentToServer{
		Capabilities: 0x1 | 0x2 | 0x4 | 0x800 | 0x1000 | 0x2000,
		AgentDescription: &protobufs.AgentDescription{
			IdentifyingAttributes:    []*protobufs.KeyValue{text("service.name", "otelcol"), text("service.version", "0.149.0")},
			NonIdentifyingAttributes: []*protobufs.KeyValue{text("os.type", "linux"), text("host.arch", "amd64"), text("host.name", "bench-host-000000"), text("region", "r0")},
		},
		Health: &protobufs.ComponentHealth{Healthy: true, Status: "StatusOK"},
	}))}
	r.First.Steps = []step{{Kind: startStep}, {Kind: appliedStep, Body: applied}}
	if reportFile != "" {
		report := must(io.ReadAll(must(gzip.NewReader(bytes.NewReader(must(os.ReadFile(reportFile)))))))
		r.InstanceID = must(instanceIDOf(report))
		r.First.report = newReportTemplate(report)
	}
	r.Change, r.Rejected = r.First, r.First
	return r
}

func instanceIDOf(report []byte) (string, error) {
	match := instanceID.FindSubmatch(report)
	if match == nil {
		return "", errors.New("the self-telemetry report has no service.instance.id")
	}
	return string(match[1]), nil
}

func text(key, value string) *protobufs.KeyValue {
	return &protobufs.KeyValue{Key: key, Value: &protobufs.AnyValue{Value: &protobufs.AnyValue_StringValue{StringValue: value}}}
}

// markers has a whole marker for each name.
type markers map[string]string

func markersOf(body []byte) markers {
	found := markers{}
	for _, match := range marker.FindAllSubmatch(body, -1) {
		found[string(match[1])] = string(match[0])
	}
	return found
}

// writeTo replaces the markers of the same names, in place.
func (m markers) writeTo(body []byte) {
	for name, value := range m {
		overwriteText(body, "bench-"+name+"-", value)
	}
}

func overwriteText(body []byte, prefix, value string) {
	for prefix != "" {
		at := bytes.Index(body, []byte(prefix))
		if at < 0 {
			return
		}
		body = body[at+copy(body[at:], value):]
	}
}
