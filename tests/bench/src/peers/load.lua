-- A script for wrk with one thread. It sends requests in turn, checks each answer, and prints one line of JSON.
--
-- Arguments: the status and a text that each answer must have, and then the requests as they go over the wire.
-- `########` in a request is replaced by a counter.

local ffi = require("ffi")
ffi.cdef("int clock_gettime(int clock, long *time);")
local MONOTONIC = 1
local time = ffi.new("long[2]")

local function milliseconds()
  ffi.C.clock_gettime(MONOTONIC, time)
  return tonumber(time[0]) * 1e3 + tonumber(time[1]) / 1e6
end

function setup(thread)
  worker = thread
end

function init(arguments)
  expected_status = tonumber(arguments[1])
  expected_text = arguments[2]
  requests = { unpack(arguments, 3) }
  is_numbered = requests[1]:find("########", 1, true)
  count = 0
  -- These times hold only for one connection. wrk's own percentiles include samples that it adds after slow answers.
  times = {}
end

function request()
  count = count + 1
  sent = milliseconds()
  local text = requests[count % #requests + 1]
  return is_numbered and text:gsub("########", ("%08d"):format(count)) or text
end

function response(status, _, body)
  times[#times + 1] = milliseconds() - sent
  if status ~= expected_status or not body:find(expected_text, 1, true) then
    wrong = status .. " " .. body
  end
end

function done(summary)
  local errors = summary.errors
  local unanswered = errors.connect + errors.read + errors.write + errors.timeout
  if worker:get("wrong") or unanswered > 0 or summary.requests == 0 then
    print(worker:get("wrong") or "requests without an answer")
    os.exit(1)
  end
  local sorted = worker:get("times")
  table.sort(sorted)
  print(("[%d, %f, %f]"):format(summary.requests, summary.duration / 1e6, sorted[math.ceil(#sorted / 2)]))
end
