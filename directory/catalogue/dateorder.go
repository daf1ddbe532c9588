package catalogue

import "strconv"

// doubtDateOrder marks the dates that can be read both ways, on a sheet where one has the month first: a spreadsheet
// with American settings saves all of them so.
func doubtDateOrder(rows []row) {
	proof := ""
	eachDate(rows, func(_ *row, text string, first, second int) {
		if first <= 12 && second > 12 {
			proof = text
		}
	})
	if proof == "" {
		return
	}
	eachDate(rows, func(x *row, text string, first, second int) {
		if first <= 12 && second <= 12 && first != second {
			x.found = append(x.found, x.place.finding(DateOrder, text, proof))
		}
	})
}

// eachDate visits the dates that end with the year, and gives the two numbers before it.
func eachDate(rows []row, visit func(x *row, text string, first, second int)) {
	for i := range rows {
		for _, column := range []string{"from", "to"} {
			if m := dmy().FindStringSubmatch(rows[i].get(column)); m != nil {
				first, _ := strconv.Atoi(m[1])
				second, _ := strconv.Atoi(m[2])
				visit(&rows[i], m[0], first, second)
			}
		}
	}
}
