package main

import (
	"reflect"
	"strings"

	"go.opentelemetry.io/collector/component"
)

// named is a part whose settings exist only once a configuration names them: the default
// configuration has none, so each name is tried.
type named struct {
	module string   // end of the path
	key    string   // in the configuration
	member string   // of the struct, a map by names
	names  []string // more than a release may have
}

var allNamed = []named{{
	module: "/hostmetricsreceiver",
	key:    "scrapers",
	member: "Scrapers",
	names: []string{
		"cpu", "disk", "filesystem", "load", "memory", "network", "nfs", "paging", "process",
		"processes", "system",
	},
}}

// addNamed adds the parts that a component takes by name.
func addNamed(module string, config *field, t trial) {
	for _, each := range allNamed {
		if !strings.HasSuffix(module, each.module) {
			continue
		}
		part := &field{Type: "object", Custom: true, Fields: map[string]*field{}}
		for _, name := range each.names {
			decoded, err := t.decode(map[string]any{each.key: map[string]any{name: map[string]any{}}})
			if err != nil {
				continue
			}
			found := reflect.ValueOf(decoded).Elem().FieldByName(each.member)
			value := found.MapIndex(reflect.ValueOf(component.MustNewType(name)))
			part.Fields[name] = fieldsOf(value.Interface())
		}
		if config.Fields == nil {
			config.Fields = map[string]*field{}
		}
		config.Fields[each.key] = part
	}
}
