typedef void command(int *asked);
command get, put;

command *const commands[] = {get, put, get, 0};
