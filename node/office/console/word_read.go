package console

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"motcua/node/base/i18n"
	"motcua/node/catalogue/formfile"
	"motcua/node/catalogue/wordimport"
	"motcua/node/document/docx"
)

var errPDF = errors.New("the file is a PDF")

// ReadWord makes the draft of a Word file. [WordRefusal] words its errors.
func ReadWord(name string, file []byte, purpose wordimport.Purpose) (*WordCheck, error) {
	f, err := formfile.Describe(name, file)
	if err != nil {
		return nil, err
	}
	if f.Format() == "PDF" {
		return nil, errPDF
	}
	draft, err := wordimport.Read(file, purpose)
	if err != nil {
		return nil, err
	}
	return &WordCheck{Purpose: purpose, File: f, Draft: draft}, nil
}

var wordRefusals = []struct {
	err   error
	cause string
}{
	{errPDF, "pdf"},
	{formfile.ErrKind, "malformed"},
	{formfile.ErrUnfit, "unfit"},
	{formfile.ErrTooLarge, "too_large"},
	{wordimport.ErrOldWord, "old_word"},
	{wordimport.ErrNoBlanks, "no_blanks"},
	{wordimport.ErrTooMany, "too_many"},
	{docx.ErrMalformed, "malformed"},
	{docx.ErrTooLarge, "too_large"},
	{docx.ErrChanges, "changes"},
	{docx.ErrOldFont, "old_font"},
	{docx.ErrPicture, "layout"},
	{docx.ErrFeature, "layout"},
	{docx.ErrNoBlank, "unwritable"},
}

// WordRefusal says why a Word file gives no form or no print: as a code, and in words with the remedy. Both are empty
// for any other error.
func WordRefusal(l i18n.Lang, err error) (cause, words string) {
	for _, r := range wordRefusals {
		if errors.Is(err, r.err) {
			return r.cause, l.T("word.refused." + r.cause)
		}
	}
	return "", ""
}

// WordForm is what a command tells of a Word file.
type WordForm struct {
	Taken    int              `json:"taken"`
	Doubtful int              `json:"doubtful"`
	LeftOut  int              `json:"left_out"`
	Draft    wordimport.Draft `json:"draft"`
	// Form has the member x-unconfirmed. That is no keyword of forms, so every release refuses to publish it.
	Form json.RawMessage `json:"form,omitempty"`
}

// ReadWordForm makes the draft that the console makes of a file. It returns the draft with the error if only the
// form cannot be made of it.
func ReadWordForm(r io.Reader) (*WordForm, error) {
	file, err := io.ReadAll(io.LimitReader(r, formfile.MaxSize+1))
	if err != nil {
		return nil, err
	}
	w, err := ReadWord("", file, wordimport.Application)
	if err != nil {
		return nil, err
	}
	out := &WordForm{
		Taken: w.Count(wordimport.Taken), Doubtful: w.Count(wordimport.Doubtful), LeftOut: w.Count(wordimport.LeftOut),
		Draft: w.Draft,
	}
	schema, err := w.Draft.Form()
	if err != nil {
		return out, err
	}
	const remedy = "check and confirm this draft beside its Word file, in the editor's pages"
	out.Form = fmt.Appendf(nil, `{"x-unconfirmed":%q,%s`, remedy, bytes.TrimPrefix(schema, []byte("{")))
	return out, nil
}
