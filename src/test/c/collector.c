/* Stands in for a collector in scripts/checks/windows. With DIES it ends a second after its start. */
#include <stdio.h>
#include <string.h>
#include <windows.h>

int main(int count, char **words) {
    if (count > 1) {
        if (strcmp(words[1], "--version") == 0) puts("otelcol-contrib version " VERSION);
        return 0;
    }
    FILE *started = fopen("C:\\started.txt", "w");
    fputs(VERSION, started);
    fclose(started);
    Sleep(DIES ? 1000 : INFINITE);
    return 1;
}
