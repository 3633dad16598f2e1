"""The C and C++ toolchain with which Bazel builds through CSnake's compiler wrappers.

`csnake build -- bazel build ...` copies this file into the repository @csnake and calls it from the BUILD file there.
The options are those of the toolchain that Bazel makes for itself on Linux, but the language standard and the linker
are the compiler's defaults.
"""

load("@bazel_tools//tools/cpp:unix_cc_toolchain_config.bzl", "cc_toolchain_config")

def csnake_toolchain(compiler, system_folders, tools):
    """Declares `suite` for --crosstool_top and `toolchain` for --extra_toolchains.

    Args:
      compiler: The script in this package that calls csnake-cc. It is an input of each compilation and link.
      system_folders: Where the compiler finds headers that no rule declares.
      tools: The paths of the archiver and the other programs, by Bazel's names for them.
    """
    cc_toolchain_config(
        name = "config",
        toolchain_identifier = "csnake",
        compiler = "compiler",
        cpu = "local",
        host_system_name = "local",
        target_system_name = "local",
        target_libc = "local",
        abi_version = "local",
        abi_libc_version = "local",
        cxx_builtin_include_directories = system_folders,
        tool_paths = dict(tools, gcc = compiler),
        compile_flags = ["-U_FORTIFY_SOURCE", "-fstack-protector", "-Wall", "-fno-omit-frame-pointer"],
        dbg_compile_flags = ["-g"],
        opt_compile_flags = ["-g0", "-O2", "-D_FORTIFY_SOURCE=1", "-DNDEBUG", "-ffunction-sections", "-fdata-sections"],
        link_flags = ["-Wl,--no-as-needed", "-Wl,-z,relro,-z,now"],
        link_libs = ["-lstdc++", "-lm"],
        opt_link_flags = ["-Wl,--gc-sections"],
        unfiltered_compile_flags = [
            "-Wno-builtin-macro-redefined",
            '-D__DATE__="redacted"',
            '-D__TIMESTAMP__="redacted"',
            '-D__TIME__="redacted"',
        ],
        coverage_compile_flags = ["--coverage"],
        coverage_link_flags = ["--coverage"],
    )
    native.filegroup(name = "script", srcs = [compiler])
    native.filegroup(name = "nothing")
    native.cc_toolchain(
        name = "wrappers",
        toolchain_config = ":config",
        all_files = ":script",
        as_files = ":script",
        compiler_files = ":script",
        linker_files = ":script",
        ar_files = ":nothing",
        dwp_files = ":nothing",
        objcopy_files = ":nothing",
        strip_files = ":nothing",
        supports_param_files = True,
        visibility = ["//visibility:public"],
    )
    native.cc_toolchain_suite(
        name = "suite",
        toolchains = {"k8": ":wrappers", "aarch64": ":wrappers"},
        visibility = ["//visibility:public"],
    )
    native.toolchain(
        name = "toolchain",
        toolchain = ":wrappers",
        toolchain_type = "@bazel_tools//tools/cpp:toolchain_type",
        visibility = ["//visibility:public"],
    )
