openapi: 3.1.0
info:
  title: CSnake explorer
  version: "1"
  description: |
    What the page (report/explorer/web) asks and the server (report/explorer/server) answers. The same answers, keyed by their path, are embedded in a
    saved page, which is then read-only and needs no network.

    Rules. A finding is named by its cluster id (`c-` and twelve hexadecimal digits), a site by sixteen hexadecimal digits. No path of a
    file ever comes from the page: source is asked for by site. Times are milliseconds, rates are per second. A field that is not known is absent.
    `workload` is a test that can be run alone. Fields may be added; none is renamed.
servers: [{url: /}]
paths:
  /api/overview:
    get: {operationId: overview, responses: {"200": {$ref: "#/components/responses/Overview"}}}
  /api/findings:
    get: {operationId: findings, responses: {"200": {$ref: "#/components/responses/FindingList"}}}
  /api/findings/{id}:
    get:
      operationId: finding
      parameters: [{name: id, in: path, required: true, schema: {$ref: "#/components/schemas/FindingId"}}]
      responses: {"200": {$ref: "#/components/responses/Finding"}, "404": {$ref: "#/components/responses/Problem"}}
  /api/map:
    get: {operationId: map, responses: {"200": {$ref: "#/components/responses/Map"}}}
  /api/sites/{site}:
    get:
      operationId: site
      parameters: [{name: site, in: path, required: true, schema: {$ref: "#/components/schemas/SiteId"}}]
      responses: {"200": {$ref: "#/components/responses/SiteDetail"}, "404": {$ref: "#/components/responses/Problem"}}
  /api/sites/{site}/source:
    get:
      operationId: source
      description: More lines around a site, or around a frame of FrameSources, than the snippets of other answers hold. Not in a saved page.
      parameters:
        - {name: site, in: path, required: true, schema: {$ref: "#/components/schemas/SiteId"}}
        - {name: lines, in: query, required: true, description: How many before and after the site., schema: {type: integer, minimum: 0, maximum: 200}}
      responses: {"200": {$ref: "#/components/responses/Source"}, "404": {$ref: "#/components/responses/Problem"}}
  /api/runs:
    get: {operationId: runs, responses: {"200": {$ref: "#/components/responses/RunList"}}}
  /api/runs/{run}:
    get:
      operationId: run
      parameters: [{name: run, in: path, required: true, schema: {$ref: "#/components/schemas/RunId"}}]
      responses: {"200": {$ref: "#/components/responses/RunDetail"}, "404": {$ref: "#/components/responses/Problem"}}
  /api/trials:
    get: {operationId: trials, responses: {"200": {$ref: "#/components/responses/TrialList"}}}
  /api/trials/{trial}:
    get:
      operationId: lanes
      parameters: [{name: trial, in: path, required: true, schema: {type: string}}]
      responses: {"200": {$ref: "#/components/responses/Lanes"}, "404": {$ref: "#/components/responses/Problem"}}
  /api/health:
    get: {operationId: health, responses: {"200": {$ref: "#/components/responses/Health"}}}
  /api/live:
    get:
      operationId: live
      description: Server-sent events, each a `message` whose data is a Live object; the first at once, then when something changed, at most one a second. Not in a saved page.
      responses: {"200": {description: The stream, content: {text/event-stream: {schema: {$ref: "#/components/schemas/Live"}}}}}
  /api/triage:
    post:
      operationId: triage
      description: |
        Writes decisions to the committed triage file: all of them or, when one was changed by someone else since it was read, none (409).
        Needs the header `X-CSnake-Token` with the token of the address that `csnake explore` printed (`?token=`).
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/TriageRequest"}}}}
      responses:
        "200": {description: "The decisions as they stand now, of all findings that were named.", content: {application/json: {schema: {$ref: "#/components/schemas/TriageAnswer"}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "409": {description: Someone else was quicker; these are the decisions as they stand now., content: {application/json: {schema: {$ref: "#/components/schemas/TriageAnswer"}}}}
components:
  responses:
    Overview: {description: The state of the campaign, content: {application/json: {schema: {$ref: "#/components/schemas/Overview"}}}}
    FindingList: {description: "All findings, ranked", content: {application/json: {schema: {$ref: "#/components/schemas/FindingList"}}}}
    Finding: {description: One finding with its evidence, content: {application/json: {schema: {$ref: "#/components/schemas/Finding"}}}}
    Map: {description: Every fault with an edge, content: {application/json: {schema: {$ref: "#/components/schemas/Map"}}}}
    SiteDetail: {description: A site and what is known of its faults, content: {application/json: {schema: {$ref: "#/components/schemas/SiteDetail"}}}}
    Source: {description: Lines of source, content: {application/json: {schema: {$ref: "#/components/schemas/Source"}}}}
    RunList: {description: Runs of tests, content: {application/json: {schema: {$ref: "#/components/schemas/RunList"}}}}
    RunDetail: {description: One run, content: {application/json: {schema: {$ref: "#/components/schemas/RunDetail"}}}}
    Lanes: {description: One trial member by member, content: {application/json: {schema: {$ref: "#/components/schemas/Lanes"}}}}
    TrialList: {description: Soak trials, content: {application/json: {schema: {$ref: "#/components/schemas/TrialList"}}}}
    Health: {description: What was left out or lost, content: {application/json: {schema: {$ref: "#/components/schemas/Health"}}}}
    Problem: {description: What went wrong and what to do, content: {application/json: {schema: {$ref: "#/components/schemas/Problem"}}}}
  schemas:
    FindingId: {type: string, pattern: "^c-[0-9a-f]{12}$"}
    SiteId: {type: string, pattern: "^[0-9a-f]{16}$"}
    RunId: {type: string, pattern: "^[A-Za-z0-9_.-]{1,200}$", description: Made by the server; means nothing to the page.}
    Kind: {type: string, enum: [throw, error_return, library_error, negation, detector, delay]}
    Verdict: {type: string, enum: [confirmed, conditional, plausible, damped, recovers, expected]}
    Share: {type: string, pattern: "^[0-9]+/[0-9]+$", description: "k of n, as \"5/5\""}
    Problem:
      type: object
      required: [error]
      properties: {error: {type: string, description: "What was tried, on what, and what to do next."}}
    Overview:
      type: object
      required: [project, campaign, read_only, complete, verdicts, done]
      properties:
        project: {type: string}
        campaign: {type: string}
        created_s: {type: integer, description: Unix time}
        read_only: {type: boolean, description: Triage cannot be written.}
        triage_problem: {type: string, description: "Why the triage file cannot be read, so that no decision is known"}
        complete: {type: boolean, description: "False: the search reached a bound, there may be more findings."}
        verdicts: {type: object, additionalProperties: {type: integer}, description: "Findings of each verdict; doubtful ones apart, as `doubtful`"}
        done:
          type: object
          description: What the campaign looked at.
          required: [workloads, workloads_excluded, sites, sites_reached, runs, trials]
          properties:
            workloads: {type: integer}
            workloads_excluded: {type: integer, description: "Red, flaky, or reaching no site"}
            sites: {type: integer, description: Places in the source where a fault can be made}
            sites_reached: {type: integer, description: By some test}
            experiments: {type: integer}
            edges: {type: integer}
            runs: {type: integer}
            trials: {type: integer}
            wall_ms: {type: number}
        damage: {type: array, description: "Triggers after which a system does not come back, though nothing sustains its failure", items: {$ref: "#/components/schemas/Damage"}}
        survival: {type: array, description: What the system of each soak survives, items: {$ref: "#/components/schemas/Survival"}}
        notices:
          type: array
          description: "What a reader must know before trusting the rest, worst first."
          items: {$ref: "#/components/schemas/Notice"}
    Damage:
      type: object
      required: [soak, settings, trigger, words]
      properties:
        soak: {type: string}
        settings: {type: object, additionalProperties: {type: string}}
        trigger: {$ref: "#/components/schemas/Trigger"}
        words: {$ref: "#/components/schemas/Phrase"}
        brief: {$ref: "#/components/schemas/Sentences"}
        diagnosis: {$ref: "#/components/schemas/Diagnosis"}
        frame_sources: {$ref: "#/components/schemas/FrameSources"}
    Phrase: {type: string, description: "Words in which `backquotes` mark what is code"}
    Notice:
      type: object
      required: [severity, text]
      properties:
        severity: {type: string, enum: [note, warning, error]}
        text: {type: string}
        count: {type: integer, description: How often}
    Survival:
      type: object
      description: "docs/formats.md#survival has its other fields."
      required: [name, table, matrix, details]
      properties:
        name: {type: string}
        not_tried:
          type: array
          items:
            type: object
            required: [what, servers, why]
            properties:
              what: {type: array, items: {type: string}}
              servers: {type: array, items: {type: string}, description: Empty if it is about the whole soak}
              why: {$ref: "#/components/schemas/Phrase"}
        table:
          type: object
          required: [title, rows, lines]
          properties:
            title: {type: string}
            rows: {type: array, description: The first has the servers, items: {type: array, items: {type: string}}}
            lines: {type: array, items: {type: object, required: [label, text], properties: {label: {type: string}, text: {type: string}}}}
        details:
          type: object
          description: The part of `table` that `matrix` does not show
          required: [title, rows, lines]
          properties:
            title: {type: string}
            rows: {type: array, items: {type: array, items: {type: string}}}
            lines: {type: array, items: {type: object, required: [label, text], properties: {label: {type: string}, text: {type: string}}}}
        matrix:
          type: object
          required: [victims, rows]
          properties:
            victims: {type: array, items: {type: string}}
            rows:
              type: array
              items:
                type: object
                required: [fault, cells]
                properties:
                  fault: {type: string}
                  cells:
                    type: array
                    description: One for each victim; null if it was not tried
                    items:
                      type: [object, "null"]
                      required: [verdict, words, times, trials]
                      properties:
                        verdict: {type: string, enum: [recovered, unconfirmed, failed]}
                        words: {type: string}
                        times: {type: string, description: The downtime and the recovery time}
                        times_ms: {type: array, items: {type: number}, description: The same two}
                        clearly_longer_ms: {type: array, items: {type: number}, description: Beyond these another campaign is slower}
                        note: {type: string, description: Of a `verify` that passed}
                        trials: {type: array, items: {type: string}}
    Fault:
      type: object
      required: [site, kind]
      properties:
        site: {$ref: "#/components/schemas/SiteId"}
        kind: {$ref: "#/components/schemas/Kind"}
        value: {type: boolean, description: Of negations and detectors the outcome}
        file: {type: string, description: Relative to project.root}
        line: {type: integer}
        column: {type: integer}
        function: {type: string}
        text: {type: string, description: Normalised source text}
        work: {type: string, enum: [loop, call, handler], description: Of a delay what is slow}
        activity: {type: string, description: "Of what is no code, such as a server's reads: its kind"}
        activity_words: {type: string, description: "What stands before the name of its server or signal, such as `the disk reads of`"}
        server: {type: string, description: "Whose activity it is; `*` stands for all servers"}
        signal: {type: string, description: Of the activity `signal` its name}
    FindingList:
      type: object
      required: [findings]
      properties:
        findings: {type: array, items: {$ref: "#/components/schemas/FindingRow"}}
        baseline:
          type: object
          description: How the times differ from those of the baseline file. Absent without that file.
          required: [slower, one_sided]
          properties:
            slower: {type: array, items: {type: string}}
            one_sided: {type: array, items: {type: string}}
        gone:
          type: array
          description: Findings of the baseline that this campaign has not
          items:
            type: object
            required: [id, status, story]
            properties: {id: {$ref: "#/components/schemas/FindingId"}, status: {$ref: "#/components/schemas/Status"}, story: {type: string}}
    FindingRow:
      type: object
      required: [id, fingerprint, verdict, rank, story, faults, workloads]
      properties:
        id: {$ref: "#/components/schemas/FindingId"}
        fingerprint: {type: string, description: Of its best cycle; what the commands take}
        verdict: {$ref: "#/components/schemas/Verdict"}
        explanation: {type: string, description: Why it has its verdict}
        doubtful: {type: boolean, description: "Plausible, but an edge rests on a single run, one link joins different callers, or no timeout or limit explains the error."}
        rank: {type: integer}
        story: {type: string}
        faults: {type: array, description: "Of its best cycle, in order. Empty: an outage that no cycle explains.", items: {$ref: "#/components/schemas/Fault"}}
        workloads: {type: array, items: {type: string}}
        status: {$ref: "#/components/schemas/Status"}
        triage: {$ref: "#/components/schemas/Triage"}
        soak:
          type: object
          description: Of a confirmed or conditional one
          required: [name, title, trigger, recovered_ms, stayed_ms]
          properties:
            name: {type: string}
            trigger: {$ref: "#/components/schemas/Trigger"}
            fault: {$ref: "#/components/schemas/Fault"}  # The trigger's.
            title: {$ref: "#/components/schemas/Phrase"}
            repair: {$ref: "#/components/schemas/Fault"}  # The line to fix.
            recovered_ms: {type: number}
            stayed_ms: {type: number}
            share: {type: number, description: "Of its capacity, from which the system is vulnerable; 0: it has no known capacity"}
            persists: {type: array, items: {$ref: "#/components/schemas/Fault"}, description: "What keeps occurring, strongest first; three are enough."}
        log: {type: array, items: {type: string}, description: Log lines that repeat while the system is down; for searching}
        outage: {type: integer, description: "Earlier rows have its id. It is this entry of their `other_outages`, counted from 1."}
        test: {type: string, enum: [survived, stayed, unreached, open], description: "Without `soak`: the system recovered in its trials, it stayed down in one, no soak reaches it, or it has not been put to the test."}
    Status: {type: string, enum: [new, known, fixed, not-checked], description: Against the baseline file. Absent without one.}
    Triage:
      type: object
      required: [state, revision]
      properties:
        state: {type: string, enum: [open, false-positive, expected, accepted]}
        reason: {type: string}
        owner: {type: string}
        expires: {type: string, format: date}
        expired: {type: boolean}
        revision: {type: string, description: Changes with every change of this decision; empty when the file has none.}
    TriageRequest:
      type: object
      required: [changes]
      properties:
        changes:
          type: array
          minItems: 1
          maxItems: 1000
          items:
            type: object
            required: [id, revision, state]
            description: "`revision` is that of the decision which the user saw. `open` deletes it; the other states need a reason."
            properties:
              id: {$ref: "#/components/schemas/FindingId"}
              revision: {type: string}
              state: {type: string, enum: [open, false-positive, expected, accepted]}
              reason: {type: string, maxLength: 2000}
              owner: {type: string, maxLength: 200}
              expires: {type: string, format: date}
    TriageAnswer:
      type: object
      required: [decisions]
      properties:
        decisions: {type: object, description: By finding id, additionalProperties: {$ref: "#/components/schemas/Triage"}}
        written: {type: string, description: "The last part of Live's `version` while the triage file stays as it is now"}
    Finding:
      type: object
      description: A cluster of `csnake cycles --json` (docs/formats.md#findings) with what a reader needs to judge it.
      required: [id, verdict, rank, story, cycles_total, cycles, sites]
      properties:
        id: {$ref: "#/components/schemas/FindingId"}
        verdict: {$ref: "#/components/schemas/Verdict"}
        reason: {type: string}
        explanation: {type: string}
        doubtful: {type: boolean, description: That its best cycle is}
        rank: {type: integer}
        story: {type: string}
        gain: {$ref: "#/components/schemas/Gain"}
        cycles_total: {type: integer}
        cycles: {type: array, minItems: 1, description: "The best first, at most 20.", items: {$ref: "#/components/schemas/Cycle"}}
        soak: {$ref: "#/components/schemas/Soak"}
        account: {$ref: "#/components/schemas/Account"}
        picture: {$ref: "#/components/schemas/Picture"}
        brief:
          type: object
          description: "The fields of Sentences, also without a diagnosis. `what`, `when` and `change` say parts of the same."
          required: [happened, sustains, ends, fix, what, when, change]
          properties: {happened: {type: string}, sustains: {type: string}, ends: {type: string}, fix: {type: string}, what: {type: string}, when: {type: string}, change: {type: string}}
        frame_sources: {$ref: "#/components/schemas/FrameSources"}
        client_retries: {type: string, description: It is empty unless the load reports its retries.}
        trials: {type: array, description: The ids of the trials behind its outage., items: {type: string}}
        other_outages:
          type: array
          description: Outages with the same id, in other soaks or under other conditions
          items:
            type: object
            required: [verdict, soak, account]
            properties:
              verdict: {$ref: "#/components/schemas/Verdict"}
              soak: {$ref: "#/components/schemas/Soak"}
              account: {$ref: "#/components/schemas/Account"}
              picture: {$ref: "#/components/schemas/Picture"}
              brief: {$ref: "#/components/schemas/Sentences"}
              client_retries: {type: string}
              trials: {type: array, items: {type: string}}
        tests: {type: array, description: "Without `soak`: what soak trials tried, or why none did", items: {$ref: "#/components/schemas/Phrase"}}
        status: {$ref: "#/components/schemas/Status"}
        triage: {$ref: "#/components/schemas/Triage"}
        history: {type: array, description: "Earlier decisions, newest first; from version control.", items: {$ref: "#/components/schemas/PastTriage"}}
        sites:
          type: object
          description: "Every site that this answer names, with source: at least six lines before and after it."
          additionalProperties: {$ref: "#/components/schemas/SiteWithSource"}
        situations: {type: array, description: "Of cycles[0], one for each fault: where it was seen as an effect, and where it was injected.", items: {$ref: "#/components/schemas/Meeting"}}
        refused: {type: array, description: "Links between faults of this finding that were refused, and why.", items: {$ref: "#/components/schemas/Refusal"}}
    Picture:
      type: object
      description: The rate or the cost against the length of the trigger, as the HTML report draws it.
      required: [svg, text]
      properties: {svg: {type: string, description: A whole image}, text: {type: string, description: What it shows}}
    Condition:
      type: object
      description: How a system differs from its soak as configured (docs/formats.md#findings).
      properties:
        site: {$ref: "#/components/schemas/SiteId"}
        cost_ns: {type: integer, description: Added to each iteration at `site`}
        cost_today_ns: {type: integer}
        slowed_in: {type: string, description: The only process with that cost}
        rate: {type: integer}
        rate_today: {type: integer}
        scales: {type: object, additionalProperties: {type: integer}, description: The scales that have another value}
    Account:
      type: object
      description: An outage in the sentences of `csnake show`.
      required: [title, symptom, cause, round, also_necessary, failures, work]
      properties:
        title: {$ref: "#/components/schemas/Phrase"}
        headline: {$ref: "#/components/schemas/Phrase"}  # The title, or a shorter one behind the condition.
        condition: {$ref: "#/components/schemas/Phrase"}  # Empty unless it is conditional.
        healing: {$ref: "#/components/schemas/Phrase"}  # Of a confirmed one: below which rate the system heals.
        other_conditions: {type: array, items: {$ref: "#/components/schemas/Phrase"}}
        symptom: {$ref: "#/components/schemas/Phrase"}
        cause: {$ref: "#/components/schemas/Phrase"}
        round: {$ref: "#/components/schemas/Phrase"}
        also_necessary: {type: array, items: {$ref: "#/components/schemas/SiteInWords"}}
        failures: {type: array, items: {$ref: "#/components/schemas/SiteInWords"}}
        work: {type: array, items: {$ref: "#/components/schemas/SiteInWords"}}
    SiteInWords:
      type: object
      required: [site, words]
      properties: {site: {$ref: "#/components/schemas/SiteId"}, words: {$ref: "#/components/schemas/Phrase"}}
    PastTriage:
      type: object
      required: [state, at_s]
      properties: {state: {type: string}, reason: {type: string}, owner: {type: string}, expires: {type: string}, at_s: {type: integer}, author: {type: string}, commit: {type: string}}
    Gain:
      type: object
      required: [low, mid, high]
      properties: {low: {type: number}, mid: {type: number}, high: {type: [number, "null"]}}
    Cycle:
      type: object
      required: [fingerprint, delays, errors, needs, faults, edges]
      properties:
        fingerprint: {type: string}
        delays: {type: integer}
        errors: {type: integer}
        experiments: {type: integer}
        gain: {$ref: "#/components/schemas/Gain"}
        verdict: {$ref: "#/components/schemas/Verdict"}
        reason: {type: string}
        decided: {type: boolean}
        needs: {type: array, items: {type: string}, description: "Configuration that must hold, in source terms"}
        sentence: {type: string, description: "What happens around it, in words; `backquotes` mark what is code"}
        doubt: {type: string, description: "Why it is doubtful; empty: it is not"}
        faults: {type: array, items: {$ref: "#/components/schemas/Fault"}}
        edges: {type: array, items: {$ref: "#/components/schemas/Edge"}}
    Edge:
      type: object
      required: [from, to, type]
      properties:
        from: {type: integer}
        to: {type: integer}
        type: {$ref: "#/components/schemas/EdgeType"}
        workload: {type: string}
        injected: {$ref: "#/components/schemas/Share"}
        plain: {$ref: "#/components/schemas/Share"}
        injected_mean: {type: number}
        plain_mean: {type: number}
        q: {type: number}
        gain: {$ref: "#/components/schemas/Gain"}
        dose: {$ref: "#/components/schemas/Dose"}
        shortest_dose: {$ref: "#/components/schemas/Dose"}
        server: {type: [integer, "null"], description: The fault waited for the start-up of this server of the test}
        tipping:
          type: [object, "null"]
          description: The delay used up the headroom of a timeout or limit, which has the program's own unit
          required: [fires_at_ms, dose_ms, usual_headroom, least_headroom]
          properties: {fires_at_ms: {type: number}, dose_ms: {type: number}, usual_headroom: {type: number}, least_headroom: {type: number}}
        mediators: {type: array, description: Errors that had to happen between cause and effect, items: {$ref: "#/components/schemas/Fault"}}
    EdgeType: {type: string, enum: ["E(D)", "S+(D)", "E(I)", "S+(I)", ICFG, CFG, PRED]}
    Dose:
      type: object
      properties: {delay_ms: {type: number}, total_ms: {type: number}, first_hit: {type: integer}, hits: {type: integer}}
    Trigger:
      type: object
      required: [ms]
      description: A fault (`site` and `kind`) or an `event` of csnake.yml.
      properties:
        ms: {type: number}
        site: {$ref: "#/components/schemas/SiteId"}
        kind: {$ref: "#/components/schemas/Kind"}
        event: {type: string}
        process: {type: object, properties: {program: {type: string}, instance: {type: integer}, server: {type: string}, kind: {type: string}}}
    Soak:
      type: object
      required: [name, settings, trigger, recovered_ms, stayed_ms, with, without, persists, timeline]
      properties:
        name: {type: string}
        settings: {type: object, additionalProperties: {type: string}}
        trigger: {$ref: "#/components/schemas/Trigger"}
        recovered_ms: {type: number, description: "The longest trigger that was survived; 0: none that was tried"}
        stayed_ms: {type: number, description: The shortest that was not}
        rough: {type: boolean, description: The budget ended before the search between the two did}
        with: {$ref: "#/components/schemas/Share"}
        with_ms: {type: number, description: The length of the trigger in the instances of `with`}
        with_shortest: {$ref: "#/components/schemas/Share"}
        without: {$ref: "#/components/schemas/Share"}
        persists: {type: array, items: {$ref: "#/components/schemas/SiteId"}}
        other_triggers: {type: array, items: {$ref: "#/components/schemas/Trigger"}}
        timeline: {$ref: "#/components/schemas/Timeline"}
        log: {type: array, description: "Log lines that repeat while the system is down, in the order of one round", items: {$ref: "#/components/schemas/LogLine"}}
        explanation: {type: string, enum: [open, cascade, unexplained]}
        knock_outs: {type: integer, description: Trials that were made for the explanation}
        prevented_by: {type: array, description: The line to fix comes first., items: {$ref: "#/components/schemas/Prevention"}}
        amplifier: {$ref: "#/components/schemas/Amplifier"}
        health: {$ref: "#/components/schemas/HealthChange"}
        failures: {type: array, items: {$ref: "#/components/schemas/Rate"}}
        work: {type: array, items: {$ref: "#/components/schemas/Rate"}}
        path: {type: array, description: Recorded calls that follow the line to fix, items: {$ref: "#/components/schemas/Function"}}
        diagnosis: {$ref: "#/components/schemas/Diagnosis"}
        outlasts_stress: {type: boolean, description: The stress only helped to start it}
        retry: {$ref: "#/components/schemas/Fault"}  # It repeats the work after the line to fix has fired.
        sustaining_loop: {$ref: "#/components/schemas/SustainingLoop"}
        condition: {$ref: "#/components/schemas/Condition"}
        clock: {$ref: "#/components/schemas/Clock"}  # Of the fresh systems with the trigger.
    Sentences:
      description: What a finding begins with. Backquotes mark code.
      type: object
      required: [happened, sustains, ends, fix]
      properties:
        happened: {description: "The trigger, the stress and their effect.", type: string}
        sustains: {description: What keeps it going., type: string}
        ends: {description: What ends it., type: string}
        fix: {description: "The line to fix and its retry, or an empty text.", type: string}
    Frame:
      description: One call on a stack.
      type: object
      required: [function, file, line, module, offset]
      properties:
        function: {description: Empty if its program has no symbols., type: string}
        file: {description: Empty without debug information., type: string}
        line: {type: integer}
        module: {description: The file name of the program or library., type: string}
        offset: {description: In that file., type: integer}
    Step:
      description: One thing that a node does.
      type: object
      required: [kind, node, peer, text, words, at_s, age_s, sent, received, times, shared, departs, fails, lines, stack]
      properties:
        kind: {enum: [log, error, connect, accept, close, closed, start, exit, send, receive, branch], type: string}
        node: {type: string}
        peer: {description: "The node at the other end, or an empty text.", type: string}
        text: {description: "The template of a log line, the call with its error, the program, the exit status, or unanswered.", type: string}
        words: {description: "Plain text without the node's name.", type: string}
        at_s: {description: From the beginning of its round., type: number}
        age_s: {description: "Of the connection or process that ends, or how long an accepted connection had waited.", type: number}
        sent: {description: Bytes., type: integer}
        received: {description: Bytes., type: integer}
        times: {description: In one round., type: integer}
        shared: {description: Both rounds have it., type: boolean}
        departs: {description: It is the first step that the healthy round lacks., type: boolean}
        fails: {description: "It is the failing step, or the last step before a wait.", type: boolean}
        lines: {description: Log lines as they were written., type: array, items: {type: string}}
        stack: {description: The innermost call comes first., type: array, items: {$ref: "#/components/schemas/Frame"}}
    StayedDown:
      description: "Instances that were left alone: down stayed down, of so many."
      type: object
      required: [down, of, watched_s]
      properties: {down: {type: integer}, of: {type: integer}, watched_s: {type: number}}
    Diagnosis:
      description: "Why an outage lasts, or null if no diagnosis was made. remedies, untreated and lifted are experiments; the rest was observed."
      type: [object, "null"]
      required: [shape, node, period_s, rounds, overlaps, twin, twin_words, sentences, statements, failing, healthy, healthy_from, missing, waits_for, queue, wasted, wasted_of, functions, first_check, remedies, untreated, lifted, debug_packages, limits, complete, real_s]
      properties:
        shape: {enum: [unknown, repeats, waits, overloaded, ended], type: string}
        node: {description: "It takes the failing step, waits, is overloaded or has ended. Empty if that is not known.", type: string}
        period_s: {description: From one round to the next., type: number}
        rounds: {description: How many were observed., type: integer}
        overlaps: {description: "Many rounds run at once, and failing follows one of them.", type: boolean}
        twin: {description: Where the healthy round was seen., enum: [none, without_stress, shorter_trigger, cured, control, first_start, held_control], type: string}
        twin_words: {type: string}
        sentences: {$ref: "#/components/schemas/Sentences"}
        statements:
          type: array
          items:
            type: object
            required: [text, proof]
            properties: {text: {description: Backquotes mark code., type: string}, proof: {enum: [experiment, observed], type: string}}
        failing: {description: "The failing round, or the last steps of a node that waits or has ended.", type: array, items: {$ref: "#/components/schemas/Step"}}
        healthy: {type: array, items: {$ref: "#/components/schemas/Step"}}
        healthy_from: {description: The index in healthy at which the two rounds part., type: integer}
        missing:
          description: "What healthy instances keep doing, and the failed one has stopped."
          type: array
          items:
            type: object
            required: [step, usual, last_s]
            properties:
              step: {$ref: "#/components/schemas/Step"}
              usual: {description: "Bytes a second of send and receive, otherwise times a second.", type: number}
              last_s: {description: From the beginning of the trigger., type: [number, "null"]}
        waits_for: {description: "The node from which node gets nothing any more, or an empty text.", type: string}
        queue:
          description: "What piles up, at the first and the last sample of the outage."
          type: [object, "null"]
          required: [kind, node, name, first, last, usual]
          properties:
            kind: {enum: [backlog, unread, connections, signal], type: string}
            node: {type: string}
            name: {description: Of a signal., type: string}
            first: {type: number}
            last: {type: number}
            usual: {type: number}
        wasted: {description: Connections that node worked on after their client had given up., type: integer}
        wasted_of: {type: integer}
        functions:
          description: The likeliest first.
          type: array
          items:
            type: object
            required: [why, node, words, stack]
            properties:
              why: {enum: [fails, sampled, retries, missing], type: string}
              node: {type: string}
              words: {description: Why it is named., type: string}
              stack: {description: It begins with the function., type: array, items: {$ref: "#/components/schemas/Frame"}}
        first_check: {description: "With hooks: the first check whose outcome differs from a healthy recovery.", anyOf: [{$ref: "#/components/schemas/Fault"}, {type: "null"}]}
        remedies:
          description: In the order in which they were tried.
          type: array
          items:
            type: object
            required: [kind, node, peer, words, recovered, of, watched_s, is_cure, result]
            properties:
              kind: {enum: [pause_load, reset, restart_load, stop_load, restart, empty], type: string}
              node: {type: string}
              peer: {type: string}
              words: {type: string}
              recovered: {type: integer}
              of: {description: "The instances that got it; 0 if it could not be tried.", type: integer}
              watched_s: {description: The shortest observation that ended without a recovery., type: number}
              is_cure: {description: "It worked again in a second instance, beside an untreated one.", type: boolean}
              result: {type: string}
        untreated: {$ref: "#/components/schemas/StayedDown"}
        lifted: {$ref: "#/components/schemas/StayedDown"}
        debug_packages: {description: They would give missing names or line numbers., type: array, items: {type: string}}
        limits: {description: What could not be observed or tried., type: array, items: {type: string}}
        complete: {description: "False if it was cut short, so a remedy that it does not list may work.", type: boolean}
        real_s: {description: The real time that it took., type: number}
    FrameSources:
      type: object
      description: "By FILE:LINE, for each frame of a diagnosis whose file is a regular file below the project's root. /api/sites/{site}/source has more lines."
      additionalProperties:
        allOf:
          - $ref: "#/components/schemas/Source"
          - {type: object, required: [site], properties: {site: {$ref: "#/components/schemas/SiteId"}}}
    SustainingLoop:
      type: object
      description: What sustains an outage, as far as it was measured (docs/formats.md#findings). All text is plain.
      required: [nodes, arrows, stress]
      properties:
        nodes:
          type: array
          minItems: 2
          items:
            type: object
            required: [role, label, name, place, measured]
            properties:
              role: {type: string, enum: [trigger, slow_work, failure, log_line, repeated_work, symptom]}
              label: {type: string}
              name: {type: string}
              place: {type: string}
              measured: {type: string}
              site: {$ref: "#/components/schemas/SiteId"}
        arrows:
          type: array
          description: Arrow i leaves node i. If the last node has an arrow, it leads back to node 1.
          items:
            type: object
            required: [from, to, proved, evidence]
            properties: {from: {type: integer}, to: {type: integer}, proved: {type: boolean}, evidence: {type: string}}
        stress: {type: string, description: It stays after the trigger; empty if nothing is injected then}
    LoopOfFinding:
      type: object
      required: [finding, outage, loop]
      properties:
        finding: {$ref: "#/components/schemas/FindingId"}
        outage: {type: integer, description: "As in FindingRow, and 0 for the first"}
        loop: {$ref: "#/components/schemas/SustainingLoop"}
    Clock: {type: string, enum: [real, simulated], description: Simulated time jumps when every thread waits.}
    Amplifier:
      allOf:
        - $ref: "#/components/schemas/Fault"
        - type: object
          required: [forced_ms, extra_iterations]
          properties: {forced_ms: {type: number}, extra_iterations: {type: number}}
    Prevention:
      allOf:
        - $ref: "#/components/schemas/Fault"
        - type: object
          required: [with, keeps_firing]
          properties: {with: {$ref: "#/components/schemas/Share"}, keeps_firing: {type: boolean}, jointly: {type: boolean}}
    Rate:
      allOf:
        - $ref: "#/components/schemas/Fault"
        - type: object
          required: [before, after, callers]
          properties: {before: {type: number}, after: {type: number}, more_time: {type: number}, callers: {type: array, items: {$ref: "#/components/schemas/Function"}}}
    Function:
      type: object
      required: [function]
      properties: {function: {type: string}, file: {type: string}, line: {type: integer}}
    HealthChange:
      type: object
      required: [before, after, back]
      properties: {before: {type: number}, after: {type: number}, back: {type: boolean}}
    LogLine:
      type: object
      required: [text]
      properties: {text: {type: string, description: "Numbers and addresses replaced by #"}, before: {type: number, description: "A second, in systems without the trigger"}, after: {type: number, description: A second}}
    Timeline:
      type: object
      required: [window_ms, trigger, rates]
      properties:
        window_ms: {type: number}
        trigger: {type: array, items: {type: integer}, minItems: 2, maxItems: 2, description: "Windows [begin, end) had it"}
        rates:
          type: array
          items:
            type: object
            required: [site, usual, per_second]
            properties:
              site: {type: [string, "null"], description: "null: the soak's sign of health"}
              usual: {type: array, items: {type: number}, minItems: 2, maxItems: 2}
              per_second: {type: array, items: {type: number}}
              value: {type: boolean, description: "Of a condition: the answer that is counted"}
    Source:
      type: object
      required: [first_line, lines]
      properties:
        first_line: {type: integer}
        lines: {type: array, items: {type: string}}
        changed: {type: boolean, description: The file is newer than the campaign; lines may have moved.}
    SiteWithSource:
      allOf:
        - $ref: "#/components/schemas/Fault"
        - type: object
          properties: {source: {$ref: "#/components/schemas/Source"}, source_missing: {type: string, description: Why there is none}}
    Situation:
      type: object
      required: [workload, callers, branches]
      properties:
        workload: {type: string}
        callers: {type: array, items: {type: string}, description: "Nearest first"}
        branches:
          type: array
          items:
            type: object
            required: [function, line, condition, taken]
            properties: {function: {type: string}, line: {type: integer}, condition: {type: string}, taken: {type: boolean}}
    Meeting:
      type: object
      properties: {occurred: {$ref: "#/components/schemas/Situation"}, injected: {$ref: "#/components/schemas/Situation"}, doubtful: {type: string, description: Why the link is doubtful}}
    Refusal:
      type: object
      required: [fault, because]
      properties:
        fault: {$ref: "#/components/schemas/Fault"}
        occurred_in: {type: string, description: The test in which it was an effect}
        injected_in: {type: string, description: The test in which it was injected}
        because: {type: array, items: {type: string}, description: Conditions that contradict each other}
    Map:
      type: object
      description: "Columns, for size: edge i leads from faults[from[i]] to faults[to[i]]; each pair of faults and type once."
      required: [faults, from, to, type, workloads]
      properties:
        faults: {type: array, items: {$ref: "#/components/schemas/Fault"}}
        from: {type: array, items: {type: integer}}
        to: {type: array, items: {type: integer}}
        type: {type: array, items: {$ref: "#/components/schemas/EdgeType"}}
        workloads: {type: array, items: {type: integer}, description: How many tests showed it}
        findings: {type: object, description: "By finding id: indices of faults on its best cycle, in order", additionalProperties: {type: array, items: {type: integer}}}
        loops: {type: array, description: Of the outages that soak trials showed, items: {$ref: "#/components/schemas/LoopOfFinding"}}
    SiteDetail:
      allOf:
        - $ref: "#/components/schemas/SiteWithSource"
        - type: object
          required: [reached_by, causes, effects, findings]
          properties:
            guard: {type: object, required: [line, condition, forced_to], properties: {line: {type: integer}, condition: {type: string}, forced_to: {type: boolean}}}
            excluded: {type: string}
            basis: {type: string}
            reached_by: {type: array, items: {type: object, required: [workload, count], properties: {workload: {type: string}, count: {type: number, description: A run without a fault}}}}
            causes: {type: array, items: {$ref: "#/components/schemas/Neighbour"}, description: "What brings it about, at most 200"}
            effects: {type: array, items: {$ref: "#/components/schemas/Neighbour"}, description: "What it brings about, at most 200"}
            findings: {type: array, items: {$ref: "#/components/schemas/FindingId"}}
            loops: {type: array, description: The sustaining loops that have this site, items: {$ref: "#/components/schemas/LoopOfFinding"}}
    Neighbour:
      type: object
      required: [fault, type]
      properties:
        fault: {$ref: "#/components/schemas/Fault"}
        type: {$ref: "#/components/schemas/EdgeType"}
        workload: {type: string}
        injected: {$ref: "#/components/schemas/Share"}
        plain: {$ref: "#/components/schemas/Share"}
        q: {type: number}
        only_nearer: {type: boolean, description: "The check lost headroom, and did not fire"}
    Run:
      type: object
      required: [id, workload, repeat, ending, ms]
      properties:
        id: {$ref: "#/components/schemas/RunId"}
        workload: {type: string}
        fault: {$ref: "#/components/schemas/SiteId"}
        value: {type: boolean}
        dose: {$ref: "#/components/schemas/Dose"}
        repeat: {type: integer}
        ending: {type: string, enum: [passed, failed, crashed, timed out, not started]}
        status: {type: integer, description: Exit code or signal}
        ms: {type: number, description: How long the test's body took}
        losses: {type: integer}
    RunList:
      type: object
      required: [total, runs, sites]
      properties:
        total: {type: integer}
        runs: {type: array, items: {$ref: "#/components/schemas/Run"}, description: "Failed ones first when there are more than the server sends"}
        sites: {type: object, description: Of the faults named in `runs`, additionalProperties: {$ref: "#/components/schemas/Fault"}}
    RunDetail:
      type: object
      required: [run, command, events, sites]
      properties:
        run: {$ref: "#/components/schemas/Run"}
        command: {type: array, items: {type: string}}
        environment: {type: array, items: {type: string}, description: Only what csnake.yml or CSnake set}
        directory: {type: string}
        injection: {type: object, properties: {hits: {type: integer}, fired: {type: integer}, first_ms: {type: number}, last_ms: {type: number}, slept_ms: {type: number}}}
        events:
          type: array
          description: "What happened, the most unusual first, at most 500"
          items:
            type: object
            required: [site, count, first_ms, last_ms]
            properties:
              site: {$ref: "#/components/schemas/SiteId"}
              value: {type: boolean}
              count: {type: integer}
              usual: {type: number, description: Mean of the runs without a fault}
              first_ms: {type: number}
              last_ms: {type: number}
        losses: {type: array, items: {$ref: "#/components/schemas/Notice"}}
        output: {type: string, description: End of what a failed run printed}
        sites: {type: object, additionalProperties: {$ref: "#/components/schemas/Fault"}}
    Trial:
      type: object
      required: [id, soak, settings, trigger, repeat, fresh, outcome, role]
      properties:
        id: {type: string, pattern: "^[0-9a-f]{8}$", description: What `csnake runs --trial` takes}
        soak: {type: string}
        settings: {type: object, additionalProperties: {type: string}}
        trigger: {$ref: "#/components/schemas/Trigger"}
        repeat: {type: integer}
        fresh: {type: boolean, description: The system was started for this trial.}
        outcome: {type: string, enum: [recovered, stayed, does not come back, undecided, not made]}
        recovery_ms: {type: number}
        verify_failed: {type: boolean}
        verify_note: {type: string}
        watched_ms: {type: number}
        persists: {type: array, items: {$ref: "#/components/schemas/SiteId"}}
        role: {type: string, enum: [sweep, confirm, control, knock-out, bisect, capacity, long watch, force, larger, log watch], description: "The outcome of `capacity` and `force` says nothing about an outage. The trigger of `capacity` is the loop with a rising cost."}
        condition: {$ref: "#/components/schemas/Condition"}
        clock: {$ref: "#/components/schemas/Clock"}
        simulated_ms: {type: number, description: "From the trigger to the verdict; 0 in real time"}
        real_ms: {type: number, description: The same in real time}
        unavailable_ms: {type: number, description: For how long the service had less than half of its health}
        back_ms: {type: number, description: From the start of the trigger until every server was back}
        struck: {type: array, items: {type: string}, description: The servers that its event struck}
        effect: {type: integer, description: The count that proves the effect of its event}
        under: {$ref: "#/components/schemas/Phrase"}  # The condition in words.
        bore: {type: string, description: "Of the role `capacity`: what the system bore"}
        knocked_out: {type: array, items: {$ref: "#/components/schemas/Fault"}}
        health: {$ref: "#/components/schemas/HealthChange"}
        failures: {type: array, items: {$ref: "#/components/schemas/Fault"}}
        settled: {type: boolean, description: "It recovered, but other rates stay changed."}
        slow: {type: boolean, description: "It took longer than the longest timeout to recover."}
        suspicion: {type: boolean, description: "Its service level is back, but work keeps failing."}
        void: {type: boolean, description: "The machine or the load tool spoiled it, and it is made again."}
        output: {type: string, description: The end of what the soak printed}
        note: {type: string}
        timeline: {$ref: "#/components/schemas/Timeline"}
    Points: {type: array, description: "Each is [seconds from the trigger, value].", items: {type: array, items: {type: number}}}
    Lanes:
      type: object
      required: [from_s, trigger_s, to_s, lanes]
      properties:
        from_s: {type: number}
        trigger_s: {type: number, description: The trigger lasts from 0 until then.}
        faults:
          description: Each fault of its event. Absent where they were not recorded.
          type: array
          items:
            type: object
            required: [kind, victims, from_s, to_s]
            properties:
              kind: {type: string}
              victims: {type: array, items: {type: string}}
              from_s: {type: number}
              to_s: {type: number}
        to_s: {type: number}
        control: {type: string, description: The id of the trial that is drawn beside it.}
        lanes:
          type: array
          items:
            type: object
            required: [name, struck, lines]
            properties:
              name: {type: string}
              roles: {type: array, items: {type: string}, description: Those of the event's roles that it held when the trigger began}
              struck: {type: boolean}
              log: {type: string}
              lines: &lines
                type: array
                items:
                  type: object
                  required: [unit, trial, control]
                  description: "`control` is empty if there is no control, or if the control did not measure this line."
                  properties: {unit: {type: string}, trial: {$ref: "#/components/schemas/Points"}, control: {$ref: "#/components/schemas/Points"}}
        load:
          description: The errors, retries and latency percentiles that the load printed. Empty unless it prints them as csnake_load.py does.
          type: array
          items:
            type: object
            required: [name, lines]
            properties: {name: {type: string}, lines: *lines}
    TrialList:
      type: object
      required: [trials, sites]
      properties:
        trials: {type: array, items: {$ref: "#/components/schemas/Trial"}}
        sites: {type: object, additionalProperties: {$ref: "#/components/schemas/Fault"}}
    Health:
      type: object
      required: [workloads, losses, exclusions]
      properties:
        workloads: {type: array, description: Tests that take no part, items: {type: object, required: [name, reason], properties: {name: {type: string}, reason: {type: string}}}}
        endings: {type: object, description: Runs with a fault by how they ended, additionalProperties: {type: integer}}
        losses: {type: array, items: {$ref: "#/components/schemas/Notice"}}
        exclusions:
          type: array
          description: "Places in the source that got no hook, by reason, most first"
          items:
            type: object
            required: [reason, count, examples]
            properties: {reason: {type: string}, count: {type: integer}, examples: {type: array, items: {$ref: "#/components/schemas/Fault"}, description: At most 20}}
        units: {type: array, description: Files without sites, items: {type: object, required: [file, reason], properties: {file: {type: string}, reason: {type: string}}}}
    Live:
      type: object
      required: [running, version]
      properties:
        running: {type: boolean, description: Another csnake writes to this campaign now.}
        version: {type: string, description: Changes when the answers have changed.}
        runs: {type: integer, description: That the answers know}
        trials: {type: integer}
        phase: {type: string, description: "What is being made: \"soak trials\""}
        done: {type: integer, description: "Runs or trials of this phase"}
        total: {type: integer}
        elapsed_ms: {type: number, description: Of this phase}
        remaining_ms: {type: number, description: Estimated}
        trying: {type: string, description: "The run or trial that was begun last, in words"}
        finding: {$ref: "#/components/schemas/FindingId"}  # The best one whose loop has the fault that is tried.
        verdicts: {type: object, additionalProperties: {type: integer}}
