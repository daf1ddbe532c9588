// Package filetype tells the type of a file by its first bytes. Which documents an office accepts is package blob's
// matter.
package filetype

import (
	"bytes"
	"net/http"
)

// IsPDF tells whether a file begins with the header of a PDF.
func IsPDF(b []byte) bool { return http.DetectContentType(b) == "application/pdf" }

// IsZIP is true of DOCX and XLSX too.
func IsZIP(b []byte) bool { return http.DetectContentType(b) == "application/zip" }

// IsJPEG tells a picture in that format.
func IsJPEG(b []byte) bool { return http.DetectContentType(b) == "image/jpeg" }

// IsPNG tells a picture in that format.
func IsPNG(b []byte) bool { return http.DetectContentType(b) == "image/png" }

// IsOldOffice tells the files of Word and Excel from before 2007, and later ones with a password.
func IsOldOffice(b []byte) bool { return bytes.HasPrefix(b, []byte("\xd0\xcf\x11\xe0")) }
