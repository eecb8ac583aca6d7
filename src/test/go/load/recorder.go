package main

import (
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/gorilla/websocket"
	"github.com/open-telemetry/opamp-go/protobufs"
	"google.golang.org/protobuf/proto"
)

// flushTime is enough for the collector to send its batches, and then its log about them.
const flushTime = 12 * time.Second

// recorder is the OpAMP server, self-telemetry endpoint and gateway of one real supervisor.
type recorder struct {
	steps    chan step
	sockets  chan *websocket.Conn
	socket   *websocket.Conn
	uid      []byte
	receiver string
}

// record prints its URL, and then offers three revisions of a configuration. That has RECORDER for
// its address, and an OTLP/HTTP receiver at the given URL.
func record(configFile, receiver, output string) {
	r := &recorder{steps: make(chan step, 1000), sockets: make(chan *websocket.Conn, 1), receiver: receiver}
	address := r.listen()
	fmt.Printf("url: http://%s\n", address)
	config := []byte(strings.ReplaceAll(string(must(os.ReadFile(configFile))), "RECORDER", address))
	r.socket = <-r.sockets
	result := recording{Introduction: (<-r.steps).Body}
	r.uid = decode(result.Introduction).InstanceUid
	r.send(&protobufs.ServerToAgent{Flags: uint64(protobufs.ServerToAgentFlags_ServerToAgentFlags_ReportAvailableComponents)})
	for len(decode(result.Components).GetAvailableComponents().GetComponents()) == 0 {
		result.Components = (<-r.steps).Body
	}
	result.First = r.offer(config)
	markers{"revision": "bench-revision-1"}.writeTo(config)
	result.Change = r.offer(config)
	markers{"tenant": rejectedTenant}.writeTo(config)
	result.Rejected = r.offer(config)
	result.InstanceID = must(instanceIDOf(result.First.Report))
	// Otherwise the load of the machine during the recording would be an effect of each change.
	result.First.Report = result.Change.Report
	exitOn(os.WriteFile(output, must(json.Marshal(result)), 0o644))
}

func (r *recorder) listen() string {
	routes := http.NewServeMux()
	routes.HandleFunc("/v1/opamp", func(w http.ResponseWriter, request *http.Request) {
		socket := must((&websocket.Upgrader{}).Upgrade(w, request, nil))
		r.sockets <- socket
		for {
			_, framed, err := socket.ReadMessage()
			exitOn(err)
			r.steps <- step{time.Now(), messageStep, framed[1:]}
		}
	})
	routes.HandleFunc("/otlp/v1/{signal}", func(_ http.ResponseWriter, request *http.Request) {
		r.steps <- step{time.Now(), stepKind(request.PathValue("signal")), must(io.ReadAll(must(gzip.NewReader(request.Body))))}
	})
	routes.HandleFunc("/{service}/Export", gateway)
	server := http.Server{Handler: routes, Protocols: &http.Protocols{}}
	server.Protocols.SetHTTP1(true)
	server.Protocols.SetUnencryptedHTTP2(true)
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	go func() { exitOn(server.Serve(listener)) }()
	return listener.Addr().String()
}

// gateway responds to OTLP over gRPC with an empty message.
func gateway(w http.ResponseWriter, request *http.Request) {
	must(io.Copy(io.Discard, request.Body))
	w.Header().Set("Content-Type", "application/grpc")
	if request.Header.Get("X-Tenant") == rejectedTenant {
		w.Header().Set("Grpc-Status", "16")
		w.Header().Set("Grpc-Message", "unknown tenant")
		return
	}
	w.Header().Set(http.TrailerPrefix+"Grpc-Status", "0")
	must(w.Write(make([]byte, 5)))
}

func (r *recorder) send(message *protobufs.ServerToAgent) {
	message.InstanceUid = r.uid
	exitOn(r.socket.WriteMessage(websocket.BinaryMessage, must(proto.MarshalOptions{}.MarshalAppend([]byte{0}, message))))
}

// offer records until the configuration is applied, and a report has counted all traffic as sent or failed.
func (r *recorder) offer(config []byte) script {
	hash := sha256.Sum256(config)
	s := script{Offered: time.Now()}
	r.send(&protobufs.ServerToAgent{RemoteConfig: &protobufs.AgentRemoteConfig{
		ConfigHash: hash[:],
		Config:     &protobufs.AgentConfigMap{ConfigMap: map[string]*protobufs.AgentConfigObject{"myriarch.yaml": {Body: config}}},
	}})
	for applied := false; !applied; {
		next := <-r.steps
		if next.Kind == messageStep {
			switch status := decode(next.Body).GetRemoteConfigStatus(); status.GetStatus() {
			case protobufs.RemoteConfigStatuses_RemoteConfigStatuses_FAILED:
				exitOn(fmt.Errorf("the supervisor did not apply the configuration: %s", status.ErrorMessage))
			case protobufs.RemoteConfigStatuses_RemoteConfigStatuses_APPLIED:
				next.Kind, applied = appliedStep, true
			}
		}
		s.Steps = append(s.Steps, next)
	}
	r.sendTraffic()
	for flushed := time.Now().Add(flushTime); s.Report == nil; {
		switch next := <-r.steps; {
		case next.Kind == logsStep && strings.Contains(string(next.Body), "unknown tenant"):
			s.Errors = next.Body
		case next.Kind == metricsStep && next.At.After(flushed):
			s.Report = next.Body
		}
	}
	// Of the reports, only the previous collector's last one is a step.
	started := newReportTemplate(s.Report).started
	s.Steps = slices.DeleteFunc(s.Steps, func(each step) bool { return each.Kind == metricsStep && each.At.After(started) })
	s.Steps = append(s.Steps, step{At: started, Kind: startStep})
	slices.SortStableFunc(s.Steps, func(a, b step) int { return a.At.Compare(b.At) })
	return s
}

func (r *recorder) sendTraffic() {
	for _, each := range []struct{ signal, request, item string }{
		{"logs", `{"resourceLogs":[{"scopeLogs":[{"logRecords":[%s]}]}]}`, `{"body":{"stringValue":"line"}}`},
		{"traces", `{"resourceSpans":[{"scopeSpans":[{"spans":[%s]}]}]}`, `{"name":"request"}`},
		{"metrics", `{"resourceMetrics":[{"scopeMetrics":[{"metrics":[%s]}]}]}`, `{"name":"users","gauge":{"dataPoints":[{"asInt":1}]}}`},
	} {
		body := fmt.Sprintf(each.request, strings.Repeat(each.item+",", 2999)+each.item)
		response := must(http.Post(r.receiver+"/v1/"+each.signal, "application/json", strings.NewReader(body)))
		exitOn(response.Body.Close())
		if response.StatusCode != http.StatusOK {
			exitOn(fmt.Errorf("the collector responded %s to %s", response.Status, each.signal))
		}
	}
}

func decode(body []byte) *protobufs.AgentToServer {
	var message protobufs.AgentToServer
	exitOn(proto.Unmarshal(body, &message))
	return &message
}
