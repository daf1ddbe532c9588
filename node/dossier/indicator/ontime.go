package indicator

// Timeliness is what the share "on time" is made of, on every page and in every report.
type Timeliness struct {
	OnTime  int // settled before the due date or on it
	Late    int // settled after it
	Overdue int // still open after it
}

// Share returns what is on time, and of how many. What is overdue counts, so that an office gains nothing by leaving
// late work open.
func (t Timeliness) Share() (part, whole int) { return t.OnTime, t.OnTime + t.Late + t.Overdue }

// Timeliness is that of a row.
func (n Count) Timeliness() Timeliness { return Timeliness{n[Timely], n[Late], n[Overdue]} }
