package dossier

import "motcua/crypto/signed"

// Some bodies enclose files, or a record that a portal has signed.
type (
	withSubmission interface{ submission() signed.Record }
	withReply      interface{ reply() *signed.Record } // nil for none
	withFiles      interface{ files() []Attachment }
)

func (b Accepted) submission() signed.Record  { return b.Submission }
func (b Refused) submission() signed.Record   { return b.Submission }
func (b Submitted) submission() signed.Record { return b.Submission }
func (b Supplemented) reply() *signed.Record  { return &b.Reply }
func (b Stopped) reply() *signed.Record       { return b.Reply }
func (b Decided) files() []Attachment         { return b.Results }

func (b Supplemented) files() []Attachment {
	if r, err := ReadReply(b.Reply); err == nil {
		return r.Attachments
	}
	return nil
}

// AttachmentsOf are the papers that an event has brought, the results of its decision, or the files of its message. A
// malformed event has none.
func AttachmentsOf(e Signed) []Attachment {
	if b, ok, err := bodyAs[withFiles](e.Event); ok && err == nil {
		return b.files()
	}
	if r, ok := SubmissionOf(e); ok {
		if s, err := ReadSubmission(r); err == nil {
			return s.Attachments
		}
	}
	return nil
}

// SubmissionOf is the submission in an event that takes it in; false for every other event.
func SubmissionOf(e Signed) (signed.Record, bool) {
	if b, ok, err := bodyAs[withSubmission](e.Event); ok && err == nil {
		return b.submission(), true
	}
	return signed.Record{}, false
}

// ReplyOf is the applicant's reply in an event that takes it in; false for every other event.
func ReplyOf(e Signed) (signed.Record, bool) {
	if b, ok, err := bodyAs[withReply](e.Event); ok && err == nil && b.reply() != nil {
		return *b.reply(), true
	}
	return signed.Record{}, false
}
