package nocturne

import (
	"encoding/hex"
	"fmt"
	"reflect"
	"regexp"
	"runtime"
	"sort"
	"strconv"
	"strings"
	"unicode/utf8"
)

// describe appends JSON for all that a value reaches, private fields included. "check" merges
// states with equal descriptions. So gap names the first value whose contents are left out.
func describe(b []byte, value any, omit []string) (text []byte, gap string) {
	d := describer{text: b, omit: omit, seen: map[address]int{}}
	if d.value(reflect.ValueOf(value)); d.isTooDeep {
		return append(b, "null"...), d.gap
	}
	return d.text, d.gap
}

type describer struct {
	text []byte
	omit []string
	// seen numbers the pointers and maps in the order of their first visit.
	seen map[address]int
	// owner and field name the innermost field, for errors.
	owner     reflect.Type
	field     string
	depth     int
	gap       string
	isTooDeep bool
}

// An address has a type, because a struct and its first field are at the same place.
type address struct {
	pointer uintptr
	of      reflect.Type
}

// plainFunction matches "path/package.Function" and "path/package.(*Type).Method". Any other
// function may hold variables, and the compiler has many ways to name a closure.
var plainFunction = regexp.MustCompile(`^(.*/)?[^./]+\.(\(\*[\pL\d_]+\)\.)?[\pL\d_]+$`)

func (d *describer) put(text string) { d.text = append(d.text, text...) }

// refuse writes the kind of a value in its place.
func (d *describer) refuse(what string) {
	if d.string("(" + what + ")"); d.gap != "" {
		return
	}
	place := fmt.Sprintf("%v.%s", d.owner, d.field)
	d.gap = fmt.Sprintf("cannot describe the state: %s holds %s. If it hides no state, "+
		"tag the field `nocturne:\"-\"`, or add %q to System.Omit", place, what, place)
}

func (d *describer) omits(name string) bool {
	for _, omitted := range d.omit {
		if omitted == name {
			return true
		}
	}
	return false
}

func canBeNil(kind reflect.Kind) bool {
	switch kind {
	case reflect.Pointer, reflect.Interface, reflect.Map, reflect.Slice, reflect.Func,
		reflect.Chan, reflect.UnsafePointer:
		return true
	}
	return false
}

func (d *describer) value(v reflect.Value) {
	d.depth++
	switch kind := v.Kind(); {
	case d.isTooDeep || d.depth > 100_000:
		d.isTooDeep = true
		d.refuse("a slice that contains itself, or a value that is too deep")
	case canBeNil(kind) && v.IsNil(), d.omits(strings.TrimPrefix(v.Type().String(), "*")):
		d.put("null")
	case kind == reflect.Bool:
		d.text = strconv.AppendBool(d.text, v.Bool())
	case v.CanInt():
		d.text = strconv.AppendInt(d.text, v.Int(), 10)
	case v.CanUint():
		d.text = strconv.AppendUint(d.text, v.Uint(), 10)
	case v.CanFloat(), v.CanComplex(): // As a string, because JSON has no NaN or infinity.
		d.string(number(v))
	case kind == reflect.String:
		d.string(v.String())
	case kind == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
		d.string(string(v.Bytes()))
	case kind == reflect.Slice, kind == reflect.Array:
		d.put("[")
		for i := 0; i < v.Len(); i++ {
			d.separate()
			d.value(v.Index(i))
		}
		d.put("]")
	case kind == reflect.Struct:
		d.fields(v)
	case kind == reflect.Interface:
		d.put("{")
		d.key(v.Elem().Type().String())
		d.value(v.Elem())
		d.put("}")
	case kind == reflect.Pointer, kind == reflect.Map:
		d.reference(v)
	case kind == reflect.Func:
		name := functionName(v.Pointer())
		if !plainFunction.MatchString(name) || strings.HasPrefix(name, "reflect.") {
			d.refuse("a closure")
		} else {
			d.string(name)
		}
	default:
		d.refuse("a " + v.Type().String())
	}
	d.depth--
}

// functionName names the function that begins at this address, and not one that was inlined there.
func functionName(entry uintptr) string {
	frames := runtime.CallersFrames([]uintptr{entry + 1, 0})
	for {
		frame, more := frames.Next()
		if frame.Func != nil {
			return frame.Function
		} else if !more {
			return ""
		}
	}
}

func number(v reflect.Value) string {
	if v.CanFloat() {
		return fmt.Sprint(v.Float())
	}
	return fmt.Sprint(v.Complex())
}

// string writes text as it is. Other bytes become "$" and hexadecimal digits.
func (d *describer) string(s string) {
	if !utf8.ValidString(s) || strings.HasPrefix(s, "$") {
		s = "$" + hex.EncodeToString([]byte(s))
	}
	d.text = appendString(d.text, s)
}

func (d *describer) separate() {
	if last := d.text[len(d.text)-1]; last != '[' && last != '{' {
		d.put(",")
	}
}

func (d *describer) key(name string) {
	d.separate()
	d.string(name)
	d.put(":")
}

func (d *describer) fields(v reflect.Value) {
	outer, outerField := d.owner, d.field
	d.owner = v.Type()
	d.put("{")
	for i := 0; i < v.NumField(); i++ {
		field := v.Type().Field(i)
		if field.Name == "_" || field.Tag.Get("nocturne") == "-" ||
			d.omits(v.Type().String()+"."+field.Name) {
			continue
		}
		d.field = field.Name
		d.key(field.Name)
		d.value(v.Field(i))
	}
	d.put("}")
	d.owner, d.field = outer, outerField
}

// reference writes the target of a pointer or a map once. Later visits write "$ref" and its number.
func (d *describer) reference(v reflect.Value) {
	place := address{v.Pointer(), v.Type()}
	if number, ok := d.seen[place]; ok {
		d.text = fmt.Appendf(d.text, `"$ref %d"`, number)
		return
	}
	// Go does not define whether pointers to empty values are equal.
	if v.Kind() == reflect.Map || v.Type().Elem().Size() > 0 {
		d.seen[place] = len(d.seen)
	}
	switch {
	case v.Kind() == reflect.Map:
		d.entries(v)
	case canBeNil(v.Elem().Kind()): // A pointer to nil differs from nil.
		d.put("[")
		d.value(v.Elem())
		d.put("]")
	default:
		d.value(v.Elem())
	}
}

func (d *describer) entries(v reflect.Value) {
	type entry struct {
		name  string
		value reflect.Value
	}
	entries := make([]entry, 0, v.Len())
	for it := v.MapRange(); it.Next(); {
		name, ok := keyText(it.Key())
		if !ok {
			d.refuse("a map with pointers in its keys, which have no order")
			return
		}
		entries = append(entries, entry{name, it.Value()})
	}
	sort.Slice(entries, func(i, j int) bool { return entries[i].name < entries[j].name })
	d.put("{")
	for _, entry := range entries {
		d.key(entry.name)
		d.value(entry.value)
	}
	d.put("}")
}

// keyText returns the text of a map's key, and false if the key holds an address.
func keyText(key reflect.Value) (string, bool) {
	if key.Kind() == reflect.String {
		return key.String(), true
	}
	alone := describer{seen: map[address]int{}}
	alone.value(key)
	return string(alone.text), len(alone.seen) == 0 && alone.gap == ""
}
