package pack

func IndexOfApplicant(name string) []byte { return indexCSV([]entry{{applicant: name}}) }
