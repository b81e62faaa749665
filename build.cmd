@echo off
rem usage: build.cmd [target...]      targets: build.cmd help
setlocal
where dotnet >nul 2>nul
if errorlevel 1 (
    echo The .NET 11 SDK is missing: install it from https://dot.net, then run this again. 1>&2
    exit /b 1
)
pushd "%~dp0"
dotnet run --file .ci/build.cs -- %*
set result=%errorlevel%
popd
exit /b %result%
