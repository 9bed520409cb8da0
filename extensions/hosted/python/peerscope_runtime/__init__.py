"""Runs an unchanged Python program in virtual time.

`__main__` replaces the clocks, threads, streams and random numbers of the standard library, and
then forks one process for each node. Read `process`, `channel` and `scheduler` first; each of the
other modules replaces one part of the standard library.
"""
