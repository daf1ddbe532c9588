package layout

import (
	"errors"

	"motcua/node/document/pdf"
)

// This file does a mail merge: it prints many letters as one file.

// MailMerge prints sheets on A4, each from a page of its own.
func MailMerge(sheets []Sheet) ([]byte, error) {
	binder := pdf.NewBinder()
	for _, s := range sheets {
		if err := bind(binder, s); err != nil {
			return nil, err
		}
	}
	return binder.Bytes(), nil
}

func bind(binder *pdf.Binder, s Sheet) error {
	b, err := PDF(s, A4)
	if err != nil {
		return err
	}
	f, err := pdf.Open(b)
	if err != nil {
		return err
	}
	pages, err := f.Pages()
	for _, page := range pages {
		err = errors.Join(err, binder.CopyPage(f, page, 0))
	}
	return err
}
