package main

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/google/uuid"
	"github.com/gorilla/websocket"
	"github.com/open-telemetry/opamp-go/protobufs"
	"google.golang.org/protobuf/proto"
)

const collectorCapabilities = 0x1 | 0x2 | 0x4 | 0x800 | 0x1000 | 0x2000

// agent is one connection: what a supervisor says, without the supervisor.
type agent struct {
	load       *load
	uid        []byte
	name       string
	socket     *websocket.Conn
	poller     *poller
	writing    sync.Mutex
	sequence   uint64
	asked      atomic.Bool
	registered atomic.Bool
	applied    atomic.Pointer[protobufs.RemoteConfigStatus]
}

func newAgent(l *load, number int) *agent {
	uid := uuid.Must(uuid.NewV7())
	return &agent{load: l, uid: uid[:], name: fmt.Sprintf("load-%d", number)}
}

func (a *agent) start() {
	if a.load.polling {
		exitOn(a.beginPolling())
	} else {
		a.stayConnected()
	}
}

// stayConnected connects and registers, and does so again whenever the connection is lost.
func (a *agent) stayConnected() {
	// The timeout is that of gorilla's default dialer, which opamp-go uses. It offers no ALPN.
	dialer := &websocket.Dialer{
		HandshakeTimeout: 45 * time.Second, ReadBufferSize: 1024, WriteBufferSize: 1024,
		TLSClientConfig: a.load.tlsConfig(),
	}
	url := strings.Replace(a.load.url, "http", "ws", 1) + "/v1/opamp"
	for failures := 0; ; failures++ {
		socket, response, err := dialer.Dial(url, http.Header{"Authorization": {"Bearer " + a.load.token}})
		if err != nil {
			exitOn(a.load.awaitRetry(response, failures))
			continue
		}
		a.writing.Lock()
		a.socket = socket
		a.writing.Unlock()
		if a.send(a.introduction()) == nil {
			a.read(socket)
		}
		if a.registered.Swap(false) {
			a.load.connected.Add(-1)
		}
		a.load.lost.Add(1)
		_ = socket.Close()
		failures = -1
	}
}

func (a *agent) disconnect() {
	a.writing.Lock()
	defer a.writing.Unlock()
	if a.socket != nil {
		_ = a.socket.NetConn().Close()
	}
}

func text(key, value string) *protobufs.KeyValue {
	return &protobufs.KeyValue{Key: key, Value: &protobufs.AnyValue{Value: &protobufs.AnyValue_StringValue{StringValue: value}}}
}

func (a *agent) introduction() *protobufs.AgentToServer {
	return &protobufs.AgentToServer{
		AgentDescription: &protobufs.AgentDescription{
			IdentifyingAttributes:    []*protobufs.KeyValue{text("service.name", "otelcol"), text("service.version", "0.149.0")},
			NonIdentifyingAttributes: []*protobufs.KeyValue{text("os.type", "linux"), text("host.arch", "amd64"), text("host.name", a.name), text("region", "r0")},
		},
		Health:             &protobufs.ComponentHealth{Healthy: true, Status: "StatusOK"},
		RemoteConfigStatus: a.applied.Load(),
	}
}

func (a *agent) send(message *protobufs.AgentToServer) error {
	a.writing.Lock()
	defer a.writing.Unlock()
	message.InstanceUid = a.uid
	message.SequenceNum = a.sequence
	a.sequence++
	message.Capabilities = collectorCapabilities
	framed, err := proto.MarshalOptions{}.MarshalAppend([]byte{0}, message)
	if err != nil {
		return err
	}
	if a.poller != nil {
		return a.poll(framed[1:])
	}
	return a.socket.WriteMessage(websocket.BinaryMessage, framed)
}

func (a *agent) sendHeartbeats(until context.Context, interval time.Duration) {
	if interval == 0 {
		return
	}
	every(until, interval, func() {
		if a.registered.Load() {
			a.asked.Store(true)
			_ = a.send(&protobufs.AgentToServer{})
		}
	})
}

func (a *agent) read(socket *websocket.Conn) {
	for {
		_, framed, err := socket.ReadMessage()
		if err != nil {
			return
		}
		var message protobufs.ServerToAgent
		if len(framed) == 0 || framed[0] != 0 || proto.Unmarshal(framed[1:], &message) != nil {
			panic("not an OpAMP message")
		}
		a.answered(&message)
	}
}

func (a *agent) answered(message *protobufs.ServerToAgent) {
	if !a.registered.Swap(true) {
		a.load.connected.Add(1)
		a.load.registrations.Add(1)
	}
	if a.asked.Swap(false) {
		a.load.heartbeats.Add(1)
	}
	if message.ErrorResponse != nil {
		a.load.errors.Add(1)
	}
	if message.Flags&uint64(protobufs.ServerToAgentFlags_ServerToAgentFlags_ReportFullState) != 0 {
		_ = a.send(a.introduction())
	}
	config := message.RemoteConfig
	if config == nil {
		return
	}
	status := &protobufs.RemoteConfigStatus{
		LastRemoteConfigHash: config.ConfigHash,
		Status:               protobufs.RemoteConfigStatuses_RemoteConfigStatuses_APPLIED,
	}
	if a.applied.Swap(status) == nil {
		a.load.configured.Add(1)
	}
	_ = a.send(&protobufs.AgentToServer{RemoteConfigStatus: status})
}
