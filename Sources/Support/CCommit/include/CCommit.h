/* This target only overrides the weak functions of CProgram/build.c. */
