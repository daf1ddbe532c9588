package formbuilder

import (
	"slices"
	"strconv"
	"strings"

	"motcua/directory/lazy"
	"motcua/node/catalogue/formprint"
	"motcua/node/dossier/form"
)

// printPlace finds the ids in a place for answers, {ID,ID}, or in a box, [ID=OPTION].
var printPlace = lazy.Regexp(`([{[][\^!]?)([\w.]+(?:,[\w.]+)*)(\}|(?:=[^][]+)?\])`)

// rewording gives the lines that take the place of a wording. Table is that whose rows it is repeated for, or "".
type rewording func(wording, table string) []string

// reword visits each wording of the printed layout from the top. A block without wordings goes.
func (t tree) reword(visit rewording) {
	layout := t.layout()
	for _, part := range []string{"lines", "beside", "after", "annex"} {
		if layout[part] != nil {
			layout[part] = rewordLines(listOf(layout[part]), "", visit)
		}
	}
}

func rewordLines(lines []any, table string, visit rewording) []any {
	out := []any{}
	for _, line := range lines {
		if block := objectOf(line); block == nil {
			out = append(out, listFrom(visit(stringOf(line), table))...)
		} else if rewordBlock(block, strings.Trim(table+"."+stringOf(block["rows"]), "."), visit) {
			out = append(out, block)
		}
	}
	return out
}

// rewordBlock is false if nothing is left of the block.
func rewordBlock(block object, table string, visit rewording) bool {
	if block["table"] == nil {
		had := printPlace().Match(encode(stringsOf(block["lines"])))
		block["lines"] = rewordLines(listOf(block["lines"]), table, visit)
		return len(listOf(block["lines"])) > 0 && (!had || placesAnswers(block["lines"]))
	}
	rows, had := listOf(block["table"]), placesAnswers(block["table"])
	var emptied []int
	for i, row := range rows {
		for j, cell := range listOf(row) {
			words := strings.Join(visit(stringOf(cell), table), " ")
			if listOf(row)[j] = words; words == "" && cell != "" && i > 0 && len(rows) == 2 {
				emptied = append(emptied, j)
			}
		}
	}
	for _, j := range slices.Backward(emptied) { // a column goes with its head
		block["widths"] = slices.Delete(listOf(block["widths"]), j, j+1)
		for i := range rows {
			rows[i] = slices.Delete(listOf(rows[i]), j, j+1)
		}
	}
	return !had || placesAnswers(rows)
}

func placesAnswers(v any) bool { return slices.ContainsFunc(wordsIn(v), printPlace().MatchString) }

// placedBy are the parts that a wording has a place for. A detail, as in born.year, counts as its question.
func (t tree) placedBy(wording, table string) (out []string) {
	for _, m := range printPlace().FindAllStringSubmatch(wording, -1) {
		for name := range strings.SplitSeq(m[2], ",") {
			id, _ := t.placed(join(table, name))
			out = append(out, id)
		}
	}
	return out
}

// placed takes the id of a place apart: the part, "" for none, and what follows it.
func (t tree) placed(name string) (id, rest string) {
	id = name
	for id != "" && t.written(id) == nil {
		id, _ = split(id)
	}
	return id, name[len(id):]
}

// addPrint adds the wordings that have a place for a part; for "" all.
func (s *sheet) addPrint(id string) {
	s.begin("print")
	if s.form.original() != nil {
		s.note = s.form.l.T("builder.note.original")
	}
	n := 0
	tree{object{"x-print": clone(s.form.layout())}}.reword(func(wording, table string) []string {
		akin := func(other string) bool { return other != "" && (under(other, id) || under(id, other)) }
		if n++; id == "" && wording != "" || slices.ContainsFunc(s.form.placedBy(wording, table), akin) {
			s.add("print."+strconv.Itoa(n), Area, wording)
			s.all[len(s.all)-1].Prominent = false
		}
		return []string{wording}
	})
	if id == "" && s.form.original() != nil {
		s.add("no_original", Box, "")
	} else if id == "" && s.form.root["x-print"] != nil {
		s.add("no_print", Box, "")
	}
}

// applyPrint writes the wordings that the editor has changed. Each line of the field is a line of the paper.
func (c *change) applyPrint() {
	n := 0
	c.after.reword(func(wording, _ string) []string {
		n++
		if name := "print." + strconv.Itoa(n); c.changed(name) {
			return strings.FieldsFunc(c.values[name], func(r rune) bool { return r == '\n' })
		}
		return []string{wording}
	})
	if c.on("no_original") {
		delete(c.after.layout(), "original")
	}
	if c.on("no_print") || c.on("no_original") && c.after.layout()["lines"] == nil {
		delete(c.after.root, "x-print")
	}
}

// follow is the name under which the layout finds, after the change, what it called by a name. It is "" if that is
// gone, or has left the rows that the wording is repeated for.
func (c *change) follow(name, table string) string {
	was, rest := c.before.placed(join(table, name))
	id := c.now(was)
	switch {
	case was == "" || was == table: // the editor has just typed it
		return name
	case c.after.written(id) == nil || id != was && c.after.table(id) != c.now(c.before.table(was)):
		return ""
	case table != "":
		return strings.TrimPrefix(id, c.now(table)+".") + rest
	}
	return id + rest
}

// carryPrint lets the layout follow a part that has moved, and takes out each column that only a removed part fills.
func (c *change) carryPrint() {
	c.after.reword(func(wording, table string) []string {
		style, rest := "", wording
		if len(wording) > 2 && slices.Contains([]string{"# ", "> ", "~ "}, wording[:2]) {
			style, rest = wording[:2], wording[2:]
		}
		var columns []string
		for column := range strings.SplitSeq(rest, "|") {
			if column, stays := c.carryColumn(column, table); stays {
				columns = append(columns, column)
			}
		}
		if columns == nil || table != "" && c.after.written(c.now(table)) == nil {
			return nil
		}
		if words := strings.Join(columns, "|"); words != rest {
			return []string{style + strings.TrimSpace(words)}
		}
		return []string{wording}
	})
	c.carryRows(c.after.root["x-print"])
	c.carryTies()
}

// carryColumn is false if all places of the column are gone. Where only some are, they stay, and the check names them.
func (c *change) carryColumn(column, table string) (string, bool) {
	places, gone := 0, 0
	column = printPlace().ReplaceAllStringFunc(column, func(place string) string {
		m := printPlace().FindStringSubmatch(place)
		var names []string
		for name := range strings.SplitSeq(m[2], ",") {
			if name = c.follow(name, table); name != "" {
				names = append(names, name)
			}
		}
		if places++; names == nil {
			gone++
			return place
		}
		return m[1] + strings.Join(names, ",") + m[3]
	})
	return column, gone == 0 || gone < places
}

// carryRows renames the tables and boxes that the layout names outside its wordings.
func (c *change) carryRows(v any) {
	for _, item := range listOf(v) {
		c.carryRows(item)
	}
	for key, value := range objectOf(v) {
		switch key {
		case "rows":
			objectOf(v)[key] = c.now(stringOf(value))
		case "implied":
			for i, id := range listOf(value) {
				listOf(value)[i] = c.now(stringOf(id))
			}
		default:
			c.carryRows(value)
		}
	}
}

// checkPrint refuses a change after which the layout would not fit. It names the wordings to mend.
func (c *change) checkPrint() {
	compiled, _ := form.Compile(c.after.Schema()) // it has passed the lint of forms
	if fitting, _ := decode(formprint.Fit(compiled)); fitting != nil {
		set(c.after.layout(), "implied", fitting["implied"]) // a box that cannot be implied is printed
	}
	if formprint.Lint(c.after.Schema()) == nil || formprint.Lint(c.before.Schema()) != nil {
		return
	}
	typed := c.changedRows("print.")
	for _, s := range c.settings {
		if strings.HasPrefix(s.Name, "print.") && typed == c.changed(s.Name) {
			key := map[bool]string{false: "builder.needed_print", true: "builder.bad_print"}[typed]
			c.fault(s.Name, key, c.values[s.Name])
		}
	}
	if c.faults == nil {
		c.fault("", "builder.invalid")
	}
}
