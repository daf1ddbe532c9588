package normalize

import "strings"

// respelling writes what no normal form takes apart as a Vietnamese keyboard types it. The b with a stroke is a letter
// of Ê Đê, Gia Rai and Ba Na; Unicode counts two of the apostrophes as letters.
var respelling = strings.NewReplacer("ƀ", "b", "Ƀ", "B", "ʼ", "'", "ʻ", "'")

// Respell writes b for ƀ, and one apostrophe for those that Unicode counts as letters. [Fold] and [Alike] keep them,
// because their keys are stored.
func Respell(s string) string {
	if !strings.ContainsAny(s, "ƀɃʼʻ") {
		return s
	}
	return respelling.Replace(s)
}

// Name is [Alike] for comparing the names of people and places: "Ƀuôn Kʼrông" is "buon k rong".
func Name(s string) string { return Alike(Respell(s)) }
