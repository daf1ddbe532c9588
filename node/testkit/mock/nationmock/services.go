package nationmock

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/integration/national"
)

var errNoArray = errors.New("dữ liệu phải là một mảng")

// TechID is the made-up id of the Portal's account that has a tax code or personal number.
func TechID(number string) string {
	id := digest.Of([]byte(number)).String()
	return strings.Join([]string{id[:8], id[8:12], id[12:16], id[16:20], id[20:32]}, "-")
}

func (n *Nation) find(code string) []object {
	switch h := n.data.Dossiers[code]; {
	case h == nil || n.strikes(Exists, 30):
		return []object{}
	case n.strikes(Brief, 1):
		return []object{{"MaHoSo": code, "TrangThaiHoSo": h.State}}
	default:
		return []object{writeHeld(*h)}
	}
}

func (n *Nation) put(c call) error {
	if n.strikes(Renamed, 1) {
		if !bytes.Contains(c.Data, []byte(newName)) {
			return errors.New("thiếu trường NgayHenTraKetQua")
		}
		c.Data = bytes.ReplaceAll(c.Data, []byte(newName), []byte(oldName))
	}
	var all []rawObject
	if json.Unmarshal(c.Data, &all) != nil {
		return errNoArray
	}
	for _, in := range all {
		d, err := readDossier(in)
		switch exists := n.data.Dossiers[d.Code] != nil; {
		case err != nil:
			return err
		case exists && c.IsUpdating != "True":
			return existsError{d.Code, []int{0, 3, -3}[n.dice.IntN(3)]}
		case !exists && c.IsUpdating == "True":
			return errNoDossier
		}
		n.hold(d)
	}
	return nil
}

func (n *Nation) hold(d national.Dossier) {
	if n.data.Dossiers[d.Code] == nil {
		n.data.Dossiers[d.Code] = &national.Held{Steps: []national.Step{}}
	}
	n.data.Dossiers[d.Code].Dossier = d
}

func (n *Nation) addSteps(c call) (err error) {
	steps := readList(&err, c.Data, stepMembers)
	if err != nil || len(steps) > 10 {
		return cmp.Or(err, errors.New("data phải có tối đa 10 tiến độ"))
	}
	for _, s := range steps {
		h := n.data.Dossiers[s.Code]
		if h == nil {
			return errNoDossier
		}
		if s.At.Millis() == 0 || !s.State.Known() {
			return errors.New("tiến độ có ThoiDiemXuLy hoặc TrangThai sai")
		}
		h.Steps, h.State = append(h.Steps, s), s.State
	}
	return nil
}

// Status is what the province has said of a filing that was pushed to it.
type Status struct {
	Code, OwnCode, State, Words, At, TechID string

	Files []national.Paper
}

func (n *Nation) addStatus(c call) error {
	var in rawObject
	if json.Unmarshal(c.Data, &in) != nil || c.Type != "2" {
		return errors.New("cần type 2, và data là một đối tượng")
	}
	s, err := readObject(in, statusMembers)
	s.Files = readList(&err, in["TaiLieuXuLy"], paperMembers)
	earlier, pushed := n.data.Statuses[s.Code]
	if err != nil || !pushed {
		return cmp.Or(err, errNoDossier)
	}
	n.data.Statuses[s.Code] = append(earlier, s)
	return nil
}

// Statuses returns what the province has said of a pushed filing, in order.
func (n *Nation) Statuses(code string) []Status {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.Clone(n.data.Statuses[code])
}
