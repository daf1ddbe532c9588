package ui

import (
	"math"
	"strconv"
)

// This file is the geometry of charts: it turns values into places. It is pure, and knows no words or colours.
//
// All places are in percent of the plot, from its left and from its top. So an SVG without a viewBox draws them at any
// width, and its text keeps the size of the page's. Values below zero, and those that are no numbers, count as zero.

// Percent is a place or a length in a plot.
type Percent float64

// String is the form of an SVG attribute: "12.5%".
func (p Percent) String() string {
	return strconv.FormatFloat(math.Round(float64(p)*10)/10, 'f', -1, 64) + "%"
}

// Axis goes from zero to Top, with a tick at each Step.
type Axis struct{ Top, Step int }

// maxTicks is how many ticks an axis has above zero, at most.
const maxTicks = 4

// maxValue bounds what an axis holds. Greater values are drawn at its top.
const maxValue = 1e9

// AxisFor returns the shortest axis that holds some values. Its step is 1, 2 or 5 times a power of ten, or 25.
func AxisFor(values ...float64) Axis {
	most := 1.0
	for _, v := range values {
		most = max(most, usable(v))
	}
	if most > 80 && most <= 100 {
		return Axis{100, 25} // the usual axis of shares
	}
	for power := 1; ; power *= 10 {
		for _, step := range []int{power, 2 * power, 5 * power} {
			if ticks := int(math.Ceil(most / float64(step))); ticks <= maxTicks {
				return Axis{ticks * step, step}
			}
		}
	}
}

func usable(v float64) float64 {
	if v > 0 {
		return min(v, maxValue)
	}
	return 0
}

// Length is how far a value reaches along the axis.
func (a Axis) Length(v float64) Percent { return Share(v, float64(a.Top)) }

// Y is the place of a value on an upright axis.
func (a Axis) Y(v float64) Percent { return 100 - a.Length(v) }

// Tick is a labelled place of an upright axis.
type Tick struct {
	Value int
	Y     Percent
}

// Ticks returns the ticks from zero upwards.
func (a Axis) Ticks() (out []Tick) {
	for v := 0; v <= a.Top; v += a.Step {
		out = append(out, Tick{v, a.Y(float64(v))})
	}
	return out
}

// Share is a part of a whole, from 0 to 100.
func Share(part, whole float64) Percent {
	if usable(whole) == 0 {
		return 0
	}
	return Percent(100 * min(1, usable(part)/usable(whole)))
}

// Span is a stretch along one direction.
type Span struct{ From, Length Percent }

// Middle is halfway along the span.
func (s Span) Middle() Percent { return s.From + s.Length/2 }

// thinnest is the least length of a value above zero: one late dossier among a thousand must not vanish.
const thinnest Percent = 1.5

// Stack lays values end to end from zero, on a scale that ends at whole. A value of zero has no length. Where small
// values need more than their share to be seen, the greatest gives it up.
func Stack(values []float64, whole float64) []Span {
	out, greatest := make([]Span, len(values)), 0
	var lent Percent
	for i, v := range values {
		length := Share(v, whole)
		if length > 0 && length < thinnest {
			lent, length = lent+thinnest-length, thinnest
		}
		if out[i].Length = length; length > out[greatest].Length {
			greatest = i
		}
	}
	if lent > 0 {
		out[greatest].Length = max(thinnest, out[greatest].Length-lent)
	}
	for i := 1; i < len(out); i++ {
		out[i].From = out[i-1].From + out[i-1].Length
	}
	return out
}

// widest bounds a column, so that two or three of them do not fill the plot.
const widest Percent = 10

// Column is the place of column i of n, from left to right.
func Column(i, n int) Span {
	slot := 100 / Percent(n)
	width := min(widest, slot*0.66)
	return Span{slot*Percent(i) + (slot-width)/2, width}
}

// Labelled tells whether column i of n has a label where there is room for so many. The last column always has one.
func Labelled(i, n, room int) bool {
	every := 1
	for n > every*room {
		every *= 2 // so the labels of a narrow plot are among those of a wide one
	}
	return (n-1-i)%every == 0
}
