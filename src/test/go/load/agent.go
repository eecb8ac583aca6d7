package main

import (
	"fmt"
	"net/http"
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
	sent       atomic.Int64
	registered atomic.Bool
	configured atomic.Bool
}

func newAgent(l *load, number int) *agent {
	uid := uuid.Must(uuid.NewV7())
	return &agent{load: l, uid: uid[:], name: fmt.Sprintf("load-%d", number)}
}

// stayConnected connects and registers, and does so again whenever the connection is lost.
func (a *agent) stayConnected(dialer *websocket.Dialer, url, token string) {
	for failures := 0; ; failures++ {
		socket, response, err := dialer.Dial(url, http.Header{"Authorization": {"Bearer " + token}})
		if err != nil {
			exitOn(a.load.awaitRetry(response, err, failures))
			continue
		}
		a.writing.Lock()
		a.socket = socket
		a.writing.Unlock()
		if a.send(a.introduction()) == nil {
			a.read(socket)
		}
		a.registered.Store(false)
		a.load.lost.Add(1)
		_ = socket.Close()
		failures = -1
	}
}

func text(key, value string) *protobufs.KeyValue {
	return &protobufs.KeyValue{Key: key, Value: &protobufs.AnyValue{Value: &protobufs.AnyValue_StringValue{StringValue: value}}}
}

func (a *agent) introduction() *protobufs.AgentToServer {
	return &protobufs.AgentToServer{
		AgentDescription: &protobufs.AgentDescription{
			IdentifyingAttributes:    []*protobufs.KeyValue{text("service.name", "otelcol"), text("service.version", "0.149.0")},
			NonIdentifyingAttributes: []*protobufs.KeyValue{text("os.type", "linux"), text("host.arch", "amd64"), text("host.name", a.name)},
		},
		Health: &protobufs.ComponentHealth{Healthy: true, Status: "StatusOK"},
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

func (a *agent) heartbeat() error {
	a.sent.Store(time.Now().UnixNano())
	return a.send(&protobufs.AgentToServer{})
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
	a.registered.Store(true)
	now := time.Now().UnixNano()
	if sent := a.sent.Swap(0); sent != 0 {
		a.load.measure(time.Duration(now - sent))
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
	a.configured.Store(true)
	_ = a.send(&protobufs.AgentToServer{RemoteConfigStatus: &protobufs.RemoteConfigStatus{
		LastRemoteConfigHash: config.ConfigHash,
		Status:               protobufs.RemoteConfigStatuses_RemoteConfigStatuses_APPLIED,
	}})
}
