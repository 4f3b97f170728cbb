<?xml version="1.0" encoding="UTF-8"?>
<testsuites tests="20" failures="0" disabled="0" errors="0" time="67.048" timestamp="2026-12-25T10:45:10.516" name="AllTests">
  <testsuite name="Observation" tests="10" failures="0" disabled="0" skipped="0" errors="0" time="1.697" timestamp="2026-12-25T10:45:10.516">
    <testcase name="DeliveryNeedsATargetEndpointOfThisConversation" file="../conformance/sql_server/tests/observation_test.cpp" line="44" status="run" result="completed" time="1.671" timestamp="2026-12-25T10:45:10.516" classname="Observation" />
    <testcase name="ADatabaseThatReportsAMissingServiceWasReached" file="../conformance/sql_server/tests/observation_test.cpp" line="53" status="run" result="completed" time="0.001" timestamp="2026-12-25T10:45:12.188" classname="Observation" />
    <testcase name="OnlyARoutingStatusIsADelay" file="../conformance/sql_server/tests/observation_test.cpp" line="61" status="run" result="completed" time="0.007" timestamp="2026-12-25T10:45:12.189" classname="Observation" />
    <testcase name="TheEventSettlesADelayInAnyLanguage" file="../conformance/sql_server/tests/observation_test.cpp" line="74" status="run" result="completed" time="0" timestamp="2026-12-25T10:45:12.196" classname="Observation" />
    <testcase name="ARouteRequestMustNameTheTargetService" file="../conformance/sql_server/tests/observation_test.cpp" line="80" status="run" result="completed" time="0.003" timestamp="2026-12-25T10:45:12.197" classname="Observation" />
    <testcase name="ASendNeedsItsAddress" file="../conformance/sql_server/tests/observation_test.cpp" line="90" status="run" result="completed" time="0.007" timestamp="2026-12-25T10:45:12.201" classname="Observation" />
    <testcase name="AnAcknowledgmentIsNotTheMessage" file="../conformance/sql_server/tests/observation_test.cpp" line="101" status="run" result="completed" time="0" timestamp="2026-12-25T10:45:12.210" classname="Observation" />
    <testcase name="ARejectionByTheTargetIsNotADrop" file="../conformance/sql_server/tests/observation_test.cpp" line="107" status="run" result="completed" time="0.001" timestamp="2026-12-25T10:45:12.211" classname="Observation" />
    <testcase name="TheSendersQueueSaysNothingAboutAnIncomingMessage" file="../conformance/sql_server/tests/observation_test.cpp" line="114" status="run" result="completed" time="0" timestamp="2026-12-25T10:45:12.212" classname="Observation" />
    <testcase name="AFailedSetupSettlesNothing" file="../conformance/sql_server/tests/observation_test.cpp" line="120" status="run" result="completed" time="0" timestamp="2026-12-25T10:45:12.213" classname="Observation" />
  </testsuite>
  <testsuite name="SuiteScript" tests="10" failures="0" disabled="0" skipped="0" errors="0" time="65.35" timestamp="2026-12-25T10:45:12.214">
    <testcase name="EachSetupHasTheOutcomesOfItsCase" file="../conformance/sql_server/tests/suite_script_test.cpp" line="135" status="run" result="completed" time="23.198" timestamp="2026-12-25T10:45:12.214" classname="SuiteScript" />
    <testcase name="LeavesAProductionInstanceAsItWas" file="../conformance/sql_server/tests/suite_script_test.cpp" line="150" status="run" result="completed" time="14.529" timestamp="2026-12-25T10:45:35.412" classname="SuiteScript" />
    <testcase name="InstanceWideCasesRestoreAnEmptyInstance" file="../conformance/sql_server/tests/suite_script_test.cpp" line="160" status="run" result="completed" time="19.547" timestamp="2026-12-25T10:45:49.942" classname="SuiteScript" />
    <testcase name="ARefusedRunExecutesNothingEvenIfTheClientContinues" file="../conformance/sql_server/tests/suite_script_test.cpp" line="166" status="run" result="completed" time="0.886" timestamp="2026-12-25T10:46:09.494" classname="SuiteScript" />
    <testcase name="CleanupUndoesAnInterruptedRun" file="../conformance/sql_server/tests/suite_script_test.cpp" line="182" status="run" result="completed" time="0.791" timestamp="2026-12-25T10:46:10.381" classname="SuiteScript" />
    <testcase name="CleanupKeepsWhatTheScriptDidNotCreate" file="../conformance/sql_server/tests/suite_script_test.cpp" line="194" status="run" result="completed" time="0.306" timestamp="2026-12-25T10:46:11.173" classname="SuiteScript" />
    <testcase name="UsesOnlyReservedHosts" file="../conformance/sql_server/tests/suite_script_test.cpp" line="200" status="run" result="completed" time="2.492" timestamp="2026-12-25T10:46:11.479" classname="SuiteScript" />
    <testcase name="NoLineNeedsEscaping" file="../conformance/sql_server/tests/suite_script_test.cpp" line="214" status="run" result="completed" time="2.275" timestamp="2026-12-25T10:46:13.972" classname="SuiteScript" />
    <testcase name="EveryReadingThatAServerCanShowHasACase" file="../conformance/sql_server/tests/suite_script_test.cpp" line="220" status="run" result="completed" time="0.306" timestamp="2026-12-25T10:46:16.247" classname="SuiteScript" />
    <testcase name="EveryDocumentedExampleHasACase" file="../conformance/sql_server/tests/suite_script_test.cpp" line="234" status="run" result="completed" time="1.01" timestamp="2026-12-25T10:46:16.554" classname="SuiteScript" />
  </testsuite>
</testsuites>
