@echo off
rem The same as the file "peerscope", for Windows.
setlocal
set "PEERSCOPE_COMMAND=%~dpn0"
if /i "%CD%\"=="%~dp0" set "PEERSCOPE_COMMAND=.\peerscope"
set "INIT_CWD=%CD%"
set "PATH=%~dp0node_modules\.bin;%PATH%"
cd /d "%~dp0"
node scripts\sim.mjs %*
