# Earlier versions of steps, oldest first. Before you change what a released step renders, append its
# document here. An entry's first document is its version 1, and the catalogue has its latest version.
