// The page of a round. It hands the papers to VGCA Sign Service on this PC, and sends the act's form once all are
// signed. It believes nothing that the program says: the node has checked the files, so the page is loaded again.
"use strict";
{
  // A page that is loaded again does not start by itself a second time.
  const first = step => {
    const key = step + location.pathname, fresh = !sessionStorage.getItem(key);
    sessionStorage.setItem(key, "done");
    return fresh;
  };
  const show = (id, shown) => document.getElementById(id).hidden = !shown;
  const whole = path => new URL(path, location.href).href;
  const call = document.getElementById("call"), finish = document.getElementById("finish");
  const saidKey = "said" + location.pathname;

  const request = () => {
    const papers = [...document.querySelectorAll(".round-papers a")];
    const common = { FileUploadHandler: whole(call.dataset.upload), SessionId: "", JWTToken: "" };
    if (papers.length === 1) return ["SignApproved", { ...common, FileName: papers[0].href }];
    return ["SignFiles", { ...common, Files: papers.map((a, i) => ({ FileID: i, FileName: a.download, URL: a.href })) }];
  };

  const complaintIn = text => {
    try {
      const answer = JSON.parse(text);
      return answer.Status == 0 ? "" : `${answer.Message ?? ""} (${answer.Status})`.slice(0, 300);
    } catch {
      return "?";
    }
  };

  const sign = () => {
    const [operation, message] = request();
    const socket = new WebSocket(call.dataset.socket + "/" + operation);
    let opened = false;
    show("absent", false);
    show("said", false);
    call.disabled = true;
    socket.onopen = () => {
      opened = true;
      show("busy", true);
      socket.send(JSON.stringify(message));
    };
    socket.onmessage = event => {
      sessionStorage.setItem(saidKey, complaintIn(event.data));
      socket.onclose = null;
      socket.close();
      location.reload();
    };
    socket.onclose = () => {
      if (opened) return location.reload(); // some papers may have come back
      show("absent", true);
      call.disabled = false;
    };
  };

  if (call) {
    const said = sessionStorage.getItem(saidKey);
    sessionStorage.removeItem(saidKey);
    document.querySelector("#said span").textContent = said;
    show("said", said);
    show("call", true);
    call.addEventListener("click", sign);
    if ("start" in call.dataset && first("call")) sign();
  }
  if (finish && "start" in finish.dataset && first("finish")) finish.requestSubmit();
}
