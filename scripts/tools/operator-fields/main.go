// Prints what the operators of log receivers take, all of them as one object. Their type decides which
// settings they have, so none of that shows in the receiver. It is built together with fields.go of
// component-fields, and prints the same form.
package main

import (
	"encoding/json"
	"log"
	"os"
	"reflect"
	"slices"

	_ "github.com/open-telemetry/opentelemetry-collector-contrib/pkg/stanza/adapter" // registers them
	"github.com/open-telemetry/opentelemetry-collector-contrib/pkg/stanza/operator"
	"go.opentelemetry.io/collector/confmap"
)

// Arguments: the release, and the state of this program.
func main() {
	var all *field
	// The registry does not tell its names in another way.
	for _, key := range reflect.ValueOf(operator.DefaultRegistry).Elem().FieldByName("operators").MapKeys() {
		create, _ := operator.Lookup(key.String())
		one := fieldsOf(create())
		tryForms(key.String(), one, nil)
		all = merge(all, one)
	}
	// Distributions may add operators of their own.
	all.Custom = true
	err := json.NewEncoder(os.Stdout).Encode(map[string]any{
		"version":   os.Args[1],
		"generator": os.Args[2],
		"components": []any{
			map[string]any{"kind": "part", "type": "operator", "stability": struct{}{}, "config": all},
		},
	})
	if err != nil {
		log.Fatal(err)
	}
}

// tryForms notes which forms the settings below a path refuse.
func tryForms(name string, parent *field, path []string) {
	forms := map[string]any{"list": []any{"a"}, "map": map[string]any{"a": "b"}, "text": "a"}
	for key, each := range parent.Fields {
		below := append(slices.Clone(path), key)
		for form, value := range forms {
			if !decodes(name, below, value) {
				each.Refuses = append(each.Refuses, form)
			}
		}
		slices.Sort(each.Refuses)
		tryForms(name, each, below)
	}
}

func decodes(name string, path []string, value any) bool {
	for _, key := range slices.Backward(path[1:]) {
		value = map[string]any{key: value}
	}
	settings := map[string]any{"type": name}
	settings[path[0]] = value
	return new(operator.Config).Unmarshal(confmap.NewFromStringMap(settings)) == nil
}

// merge gives what takes everything that one of the two takes.
func merge(one, other *field) *field {
	switch {
	case one == nil:
		return other
	case other == nil:
		return one
	case one.Type != other.Type:
		return &field{Type: "any"}
	}
	one.Custom = one.Custom || other.Custom
	one.Secret = one.Secret || other.Secret
	one.Items = merge(one.Items, other.Items)
	one.Refuses = slices.DeleteFunc(one.Refuses, func(form string) bool {
		return !slices.Contains(other.Refuses, form)
	})
	for key, each := range other.Fields {
		if one.Fields == nil {
			one.Fields = map[string]*field{}
		}
		one.Fields[key] = merge(one.Fields[key], each)
	}
	return one
}
