package refresh

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/normalize"
)

// usualFields are the fields of work whose procedures are mostly the communes', by the name of their department.
// A language model has assigned them.
var usualFields = map[string]string{
	"Sở Tư pháp":     "adoption authentication civil_status mediation",
	"Sở Nội vụ":      "association civil_service merit",
	"Sở Y tế":        "children social_protection",
	"Sở Tài chính":   "household_business tai_chinh_dat_dai thanh_lap_va_hoat_dong_cua_to_hop",
	"Sở Nông nghiệp": "land poverty ung_pho_su_co_tran_dau",
	"Sở Xây dựng":    "quy_hoach_do_thi_va_nong_thon",
	"Sở Văn hóa":     "culture",
	"Sở Dân tộc":     "religion",
	"Sở Công Thương": "trade",
}

// NoDepartment stands for the procedures whose department is not known.
const NoDepartment directory.OfficeCode = "-"

// Departments says who answers for each procedure, by its code: the office in charge, or else the department of its
// field of work. That is the usual one, or the office with the most procedures of the field.
func Departments(all []directory.Procedure, t catalogue.Tables) map[string]directory.OfficeCode {
	type share struct {
		field  string
		office directory.OfficeCode
	}
	count, ofField := map[share]int{}, map[string]directory.OfficeCode{}
	for _, r := range all {
		if r.Office != "" {
			count[share{r.Field, r.Office}]++
		}
		if count[share{r.Field, r.Office}] > count[share{r.Field, ofField[r.Field]}] {
			ofField[r.Field] = r.Office
		}
	}
	for name, fields := range usualFields {
		i := slices.IndexFunc(t.Offices, func(o directory.Office) bool {
			return o.Valid.Contains(t.On) && strings.HasPrefix(normalize.Fold(o.NameOn(t.On).VI), normalize.Fold(name))
		})
		if i < 0 {
			continue
		}
		for field := range strings.FieldsSeq(fields) {
			ofField[field] = t.Offices[i].Code
		}
	}

	out := map[string]directory.OfficeCode{}
	for _, r := range all {
		out[r.Code] = cmp.Or(r.Office, ofField[r.Field], NoDepartment)
	}
	return out
}
