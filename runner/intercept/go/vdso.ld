/* The image is mapped as one piece, so each address is also its offset in the file. */
ENTRY(csnake_start)
PHDRS {
  all PT_LOAD FLAGS(5) FILEHDR PHDRS;
  dynamic PT_DYNAMIC FLAGS(4);
}
SECTIONS {
  HIDDEN(csnake_image = .);
  . += SIZEOF_HEADERS;
  .hash : { *(.hash) } :all
  .gnu.hash : { *(.gnu.hash) }
  .dynsym : { *(.dynsym) }
  .dynstr : { *(.dynstr) }
  .gnu.version : { *(.gnu.version) }
  .gnu.version_d : { *(.gnu.version_d) }
  .dynamic : { *(.dynamic) } :all :dynamic
  .rodata : { *(.rodata*) } :all
  .eh_frame : { *(.eh_frame) }
  .rela.dyn : { *(.rela*) }
  .text : { *(.text*) }
  .data : ALIGN(4096) { HIDDEN(csnake_image_data = .); LONG(0) *(.data* .bss* .got*) }
  /DISCARD/ : { *(.note*) }
}
ASSERT(SIZEOF(.rela.dyn) == 0, "nobody relocates the image")
ASSERT(SIZEOF(.data) <= 4096 && . <= 32768, "the image is larger than what is mapped of it")
VERSION { LINUX_2.6 { global: __vdso_*; local: *; }; }
