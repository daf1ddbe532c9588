package command

import "motcua/directory"

// KindReportSought is the kind of [ReportSought].
const KindReportSought Kind = 23

// ReportSought brings the words that were sought in vain at an office, in place of what it said before.
type ReportSought struct {
	Office directory.OfficeCode `cbor:"1,keyasint"`
	Sought []directory.Sought   `cbor:"2,keyasint"`
}

// Kind returns KindReportSought.
func (*ReportSought) Kind() Kind { return KindReportSought }

// Validate checks office and words.
func (c *ReportSought) Validate() error {
	if err := directory.ValidSought(c.Sought); err != nil {
		return err
	}
	return c.Office.Validate()
}
