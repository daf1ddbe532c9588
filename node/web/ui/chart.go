package ui

import "cmp"

// Chart is what the templates "columns", "bars" and "line" draw: an SVG, and behind it the same values as a table.
// The picture is for the eye and the mouse. Screen readers and keyboards get the table, which has the same links.
type Chart struct {
	ID, Title string
	Note      string // a sentence below the picture
	Empty     string // said in the place of the picture where there are no rows
	Head      string // of the table's first column
	Unit      string // written after the numbers of the axis: " %"
	Series    []Series
	Rows      []ChartRow
	Goal      ChartValue // of a line; its Text names it: "chỉ tiêu 30 %". Without Text there is none
	Most      int        // bars draws only so many rows, and the table has all; 0 draws all
}

// Series is one kind of value, of which each row has one. Columns and bars stack them; a line draws the first.
type Series struct {
	Name string
	Tone Tone
}

// Tone is the colour of a series.
type Tone string

// The tones.
const (
	ToneMain  Tone = "main"
	ToneLate  Tone = "late"
	ToneOther Tone = "other" // what is somebody else's, or of less weight
	ToneNone  Tone = ""      // the series is only in the table
)

// ChartRow is a column, a bar or a point.
type ChartRow struct {
	Label, URL string
	Short      string       // below a column or point, up to six letters; "" for Label
	Says       string       // beside a bar; "" for the Text of its first value
	Tone       Tone         // of all its values, in the place of that of their series
	Values     []ChartValue // one for each series
}

// ChartValue is a number with its words, and the address of what it counts.
type ChartValue struct {
	N         float64
	Text, URL string
	Unknown   bool // it is not drawn, and a line has a gap there
}

// Plot is a chart with its places.
type Plot struct {
	Chart
	Ticks  []Tick
	GoalY  Percent
	Groups []MarkGroup
}

// MarkGroup is a row as it is drawn.
type MarkGroup struct {
	ChartRow
	X              Percent // of the middle of a column or point
	Labelled, Wide bool    // it has a label below; only where the plot is wide
	Marks          []ChartMark
}

// ChartMark is a value as it is drawn. A point of a line is at X and Y, and is joined to the one before if Joined.
type ChartMark struct {
	ChartValue
	Series
	X, Y, Width, Height Percent
	FromX, FromY        Percent
	Joined              bool
}

// How many labels fit below a plot on a phone, and below a wide one.
const (
	narrowLabels = 5
	wideLabels   = 14
)

// Key returns the series that need naming: those drawn, where there are several.
func (c Chart) Key() (out []Series) {
	for _, s := range c.Series {
		if s.Tone != ToneNone {
			out = append(out, s)
		}
	}
	if len(out) < 2 {
		return nil
	}
	return out
}

// drawn returns the values of a row, with zero for those that are not drawn, and their sum.
func (c Chart) drawn(r ChartRow) (values []float64, sum float64) {
	values = make([]float64, len(r.Values))
	for i, v := range r.Values {
		if !v.Unknown && c.Series[i].Tone != ToneNone && v.N > 0 {
			values[i], sum = v.N, sum+v.N
		}
	}
	return values, sum
}

// greatest is the greatest sum of a row.
func (c Chart) greatest() (most float64) {
	for _, r := range c.Rows {
		_, sum := c.drawn(r)
		most = max(most, sum)
	}
	return most
}

// stack returns the marks of a row as those of a bar: they have X and Width.
func (c Chart) stack(r ChartRow, whole float64) (out []ChartMark) {
	values, _ := c.drawn(r)
	for i, s := range Stack(values, whole) {
		if s.Length > 0 {
			series := Series{c.Series[i].Name, cmp.Or(r.Tone, c.Series[i].Tone)}
			out = append(out, ChartMark{ChartValue: r.Values[i], Series: series, X: s.From, Width: s.Length})
		}
	}
	return out
}

// upright returns a plot with an axis and a labelled group for each row, but without marks.
func (c Chart) upright(axis Axis) Plot {
	out, n := Plot{Chart: c, Ticks: axis.Ticks(), GoalY: axis.Y(c.Goal.N)}, len(c.Rows)
	for i, r := range c.Rows {
		out.Groups = append(out.Groups, MarkGroup{
			ChartRow: r, X: Column(i, n).Middle(),
			Labelled: Labelled(i, n, wideLabels), Wide: !Labelled(i, n, narrowLabels),
		})
	}
	return out
}

// Columns lays the rows out as stacked columns.
func (c Chart) Columns() Plot {
	axis := AxisFor(c.greatest(), c.Goal.N)
	out := c.upright(axis)
	for i, r := range c.Rows {
		column := Column(i, len(c.Rows))
		for _, m := range c.stack(r, float64(axis.Top)) {
			m.X, m.Y, m.Width, m.Height = column.From, 100-m.X-m.Width, column.Length, m.Width
			out.Groups[i].Marks = append(out.Groups[i].Marks, m)
		}
	}
	return out
}

// Line lays the first values of the rows out as a line.
func (c Chart) Line() Plot {
	most := c.Goal.N
	for _, r := range c.Rows {
		if !r.Values[0].Unknown {
			most = max(most, r.Values[0].N)
		}
	}
	axis := AxisFor(most)
	out := c.upright(axis)
	var before ChartMark
	for i, r := range c.Rows {
		m := ChartMark{ChartValue: r.Values[0], Series: c.Series[0], X: out.Groups[i].X, Y: axis.Y(r.Values[0].N)}
		m.FromX, m.FromY, m.Joined = before.X, before.Y, i > 0 && !before.Unknown
		if before = m; !m.Unknown {
			out.Groups[i].Marks = []ChartMark{m}
		}
	}
	return out
}

// Bars lays the rows out as horizontal bars. The longest has the whole width.
func (c Chart) Bars() Plot {
	out, whole := Plot{Chart: c}, c.greatest()
	for _, r := range c.Rows[:min(len(c.Rows), cmp.Or(c.Most, len(c.Rows)))] {
		r.Says = cmp.Or(r.Says, r.Values[0].Text)
		out.Groups = append(out.Groups, MarkGroup{ChartRow: r, Marks: c.stack(r, whole)})
	}
	return out
}

// Gauge is a figure against its goal. The template "gauges" draws a row of them.
type Gauge struct {
	Label, Figure, URL string
	// Against says the goal in words, and whether it is met: colour alone says nothing. Note says what is counted.
	Against, Note string
	Missed, Alarm bool    // it is short of its goal; it needs an act now
	Value, Goal   float64 // in percent, for the bar; without a Goal there is none
}

// Bar is how far the bar of a gauge reaches.
func (g Gauge) Bar() Percent { return Share(g.Value, 100) }

// Mark is the place of the goal on the bar.
func (g Gauge) Mark() Percent { return Share(g.Goal, 100) }
