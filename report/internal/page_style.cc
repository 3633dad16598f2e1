// How the page looks. One accent, for what never came back and for the line that was hit.
#include "report/internal/draw.h"
#include "report/internal/page.h"

namespace csnake::report {

std::string PageStyle() {
  // No angle brackets and no ampersand: they would come out escaped.
  static constexpr const char* kStyle = R"css(
:root{color-scheme:light dark;--paper:#fbfaf8;--soft:#f2f0ec;--line:#e6e3dd;--ink:#1c1b19;--dim:#5d5a54;--accent:#bd3d0c;--tint:#fcece4}
@media (prefers-color-scheme:dark){:root{--paper:#131416;--soft:#1a1b1e;--line:#2b2d32;--ink:#ecebe8;--dim:#a7a69f;--accent:#ff8a59;--tint:#382119}}
*{box-sizing:border-box}
body{margin:0;background:var(--paper);color:var(--ink);font:16px/1.6 system-ui,-apple-system,'Segoe UI',Roboto,'Noto Sans',sans-serif}
main{max-width:1040px;margin:0 auto;padding:64px 32px 96px}
h1,h2,h3{line-height:1.3;letter-spacing:-.01em;font-weight:650;text-wrap:balance}
h1{font-size:30px;margin:0 0 12px}
h2{font-size:25px;margin:14px 0 12px}
h3{font-size:17px;margin:44px 0 14px}
p{margin:0 0 14px;max-width:76ch}
a{color:inherit;text-underline-offset:3px}
code,pre{font-family:ui-monospace,SFMono-Regular,Menlo,Consolas,'Liberation Mono',monospace}
code{font-size:.9em;overflow-wrap:anywhere}
p code,li code,dd code{background:var(--soft);border-radius:4px;padding:.12em .35em}
.dim{color:var(--dim)}
.survival{border-collapse:collapse}
.survival th,.survival td{padding:3px 18px 3px 0;text-align:left;vertical-align:top;border-bottom:1px solid var(--line)}
.survival td{overflow-wrap:anywhere}
.survival .recovered{background:#2da44e26}
.survival .unconfirmed{background:#d4a72c40}
.survival .failed{background:#e5484d40;font-weight:600}
.round{border-collapse:collapse;width:100%;font-size:14px}
.round th,.round td{padding:3px 14px 3px 8px;text-align:left;vertical-align:top;white-space:nowrap;border-bottom:1px solid var(--line)}
.round td:last-child{width:100%;white-space:normal;overflow-wrap:anywhere}
.round .marked{background:var(--tint)}
.round strong{color:var(--accent)}
.small{font-size:14px}
.badges{display:flex;flex-wrap:wrap;gap:8px;align-items:center;font-size:13px;color:var(--dim)}
.badge{border:1px solid var(--line);border-radius:99px;padding:1px 11px;font-weight:600}
.badge.confirmed{color:var(--accent);border-color:currentColor}
.badge.conditional{color:var(--accent);border:1px dashed}
.list{list-style:none;margin:36px 0 0;padding:0;border:1px solid var(--line);border-radius:10px}
.list li{padding:16px 20px;border-bottom:1px solid var(--line)}
.list li:last-child{border-bottom:0}
.list a{display:block;font-size:17px;font-weight:600;margin-top:6px;text-decoration:none}
.list a:hover{text-decoration:underline}
article{margin-top:72px;padding-top:56px;border-top:1px solid var(--line)}
article:first-child{margin:0;padding:0;border:0}
.cs-drawing{display:block;width:100%;max-width:760px;height:auto;margin:28px 0}
.facts{display:grid;grid-template-columns:repeat(auto-fit,minmax(180px,1fr));gap:20px 32px;align-items:end;margin:28px 0;padding:0}
.facts dt{font-size:13px;color:var(--dim)}
.facts dd{margin:2px 0 0;font-size:18px;font-weight:600}
.hop{margin:0 0 36px}
.hop p{margin-bottom:8px}
.pair{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,420px),1fr));gap:16px;margin-top:14px}
figure{margin:0;min-width:0;border:1px solid var(--line);border-radius:8px;overflow:hidden}
figcaption{padding:9px 14px;font-size:13px;background:var(--soft);border-bottom:1px solid var(--line);overflow-wrap:anywhere}
pre{margin:0;padding:8px 0;overflow-x:auto;font-size:12px;line-height:1.65;tab-size:4}
pre code{display:block;width:max-content;min-width:100%;font-size:inherit}
pre code span{display:block;padding:0 16px 0 0}
pre code i{display:inline-block;width:7ch;padding-right:2ch;text-align:right;color:var(--dim);font-style:normal;user-select:none}
pre .hit{background:var(--tint);box-shadow:inset 3px 0 var(--accent)}
.command{display:block;width:fit-content;max-width:100%;background:var(--soft);border:1px solid var(--line);border-radius:8px;padding:10px 16px;margin:0 0 14px;font-size:14px;user-select:all}
footer{margin-top:80px;padding-top:20px;border-top:1px solid var(--line);font-size:13px;color:var(--dim)}
@media print{main{padding:0}article{break-before:page}}
)css";
  return kStyle + DrawingStyle();
}

}  // namespace csnake::report
