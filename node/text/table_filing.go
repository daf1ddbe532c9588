package text

// filing is what applicants read while they file, correct and carry on.
var filing = map[string]phrase{
	"act.revised": {"Người nộp sửa, bổ sung hồ sơ", "Corrected by the applicant"},
}
