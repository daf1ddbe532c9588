package dossier

import "slices"

// TrackNumbers are the numbers whose last four digits let somebody without an account see where a dossier is: the
// telephone and identity numbers of the person concerned, and in the place of those that are missing, of who handed
// it in. The directory keeps two. In is [Submission.Handing].
func TrackNumbers(a Applicant, in *Intake) []string {
	all := []string{a.Phone, a.Identity}
	if in.filerAnswers() {
		all[0] = in.Filer.Phone
	}
	if in != nil {
		all = append(all, in.Filer.Phone, in.Filer.Identity)
	}
	all = slices.DeleteFunc(all, func(n string) bool { return len(n) < 4 })
	return all[:min(len(all), 2)]
}
