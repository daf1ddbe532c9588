package docx

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
)

// levels is how deep a list may be.
const levels = 9

// lists counts the items of numbered lists. Lists of one definition count on, unless one says where it starts.
type lists struct {
	lists, definitions map[string]*element
	styled             map[string]*element      // the definitions of styles of lists, which other definitions refer to
	counts             map[*element]map[int]int // by definition and level
	restarted          map[*element]bool
}

func newLists(numbering *element) lists {
	definitions, styled := children(numbering, "abstractNum"), map[string]*element{}
	for _, d := range definitions {
		if style := attr(child(d, "styleLink"), "val"); style != "" {
			styled[style] = d
		}
	}
	return lists{
		byAttr(children(numbering, "num"), "numId"), byAttr(definitions, "abstractNumId"), styled,
		map[*element]map[int]int{}, map[*element]bool{},
	}
}

func (ls lists) definition(list *element) *element {
	own := ls.definitions[attr(child(list, "abstractNumId"), "val")]
	return cmp.Or(ls.styled[attr(child(own, "numStyleLink"), "val")], own)
}

// level is how a level of a list is numbered, and the element that restarts it.
func (ls lists) level(list *element, n int) (level properties, restart *element) {
	own := byAttr(children(list, "lvlOverride"), "ilvl")[strconv.Itoa(n)]
	defined := byAttr(children(ls.definition(list), "lvl"), "ilvl")[strconv.Itoa(n)]
	return properties{child(own, "lvl"), defined}, child(own, "startOverride")
}

// next counts an item, and returns its label and its level. A paragraph that is no item has neither.
func (ls lists) next(item properties) (label string, level properties, err error) {
	list, n := ls.lists[item.get("numId", "val")], min(number(item.get("ilvl", "val")), levels-1)
	if list == nil {
		return "", nil, nil
	}
	level, restart := ls.level(list, n)
	if child(ls.definition(list), "numStyleLink") != nil || level.in("lvlRestart") != nil {
		return "", nil, ErrFeature
	}
	counts := ls.count(list, n)
	if restart != nil && !ls.restarted[restart] {
		counts[n], ls.restarted[restart] = number(attr(restart, "val")), true
	}
	if label = level.get("lvlText", "val"); len(label) > 200 {
		return "", nil, ErrFeature
	}
	if level.get("numFmt", "val") == "bullet" && !strings.Contains("-–+*", label) {
		label = "•"
	}
	for i := range n + 1 {
		of, _ := ls.level(list, i)
		format := of.get("numFmt", "val")
		if level.on("isLgl") {
			format = "decimal"
		}
		if place := "%" + strconv.Itoa(i+1); strings.Contains(label, place) {
			written, ok := numeral(counts[i], format)
			if !ok || child(of[1], "AlternateContent") != nil {
				return "", nil, ErrFeature
			}
			label = strings.ReplaceAll(label, place, written)
		}
	}
	return label + map[string]string{"": "\t", "tab": "\t", "space": " "}[level.get("suff", "val")], level, nil
}

// count adds an item at a level. Levels below it begin again.
func (ls lists) count(list *element, n int) map[int]int {
	counts := map[int]int{}
	for i := range n + 1 {
		count, begun := ls.counts[ls.definition(list)][i]
		if level, _ := ls.level(list, i); !begun {
			count = number(level.get("start", "val"))
		} else if i == n {
			count++
		}
		counts[i] = count
	}
	ls.counts[ls.definition(list)] = counts
	return counts
}

func numeral(n int, format string) (s string, ok bool) {
	switch format {
	case "none":
	case "decimal", "":
		s = strconv.Itoa(n)
	case "decimalZero":
		s = fmt.Sprintf("%02d", n)
	case "lowerLetter", "upperLetter":
		s = strings.Repeat(string(rune('a'+(n+25)%26)), (n+25)/26)
	case "lowerRoman", "upperRoman":
		signs := strings.Fields("m cm d cd c xc l xl x ix v iv i")
		for i, worth := range []int{1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1} {
			s, n = s+strings.Repeat(signs[i], n/worth), n%worth
		}
	default:
		return "", false
	}
	if strings.HasPrefix(format, "upper") {
		s = strings.ToUpper(s)
	}
	return s, true
}
