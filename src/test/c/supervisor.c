/*
 * Stands in for the supervisor in scripts/checks/windows: a service that runs the program in its
 * argument, and ends when that does. When it is stopped it leaves the program running, so that the
 * updater has to replace a file that is in use. The next start ends what was left.
 */
#include <windows.h>

static char *program;
static HANDLE stop;

static void WINAPI control(DWORD code) {
    if (code == SERVICE_CONTROL_STOP) SetEvent(stop);
}

static void WINAPI serve(DWORD count, char **words) {
    SERVICE_STATUS_HANDLE service = RegisterServiceCtrlHandlerA("otelcol-supervisor", control);
    SERVICE_STATUS status = {SERVICE_WIN32_OWN_PROCESS, SERVICE_RUNNING, SERVICE_ACCEPT_STOP};
    STARTUPINFOA startup = {sizeof startup};
    PROCESS_INFORMATION child;
    system("taskkill /f /im otelcol-contrib.exe");
    if (CreateProcessA(program, NULL, NULL, NULL, FALSE, DETACHED_PROCESS, NULL, NULL, &startup, &child)) {
        SetServiceStatus(service, &status);
        WaitForMultipleObjects(2, (HANDLE[]){stop, child.hProcess}, FALSE, INFINITE);
    }
    status.dwCurrentState = SERVICE_STOPPED;
    SetServiceStatus(service, &status);
}

int main(int count, char **words) {
    program = words[1];
    stop = CreateEventA(NULL, TRUE, FALSE, NULL);
    return !StartServiceCtrlDispatcherA((SERVICE_TABLE_ENTRYA[]){{"", serve}, {NULL, NULL}});
}
