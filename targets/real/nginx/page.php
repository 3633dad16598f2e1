<?php
// Each page has its own article, so that they do not all fit into the page cache.
const ARTICLE_BYTES = 256 * 1024;
$page = (int) $_SERVER["QUERY_STRING"];
$articles = fopen(__DIR__ . "/articles", "rb");
stream_set_read_buffer($articles, 0);
fseek($articles, $page * ARTICLE_BYTES);
echo "page $page: ", crc32(fread($articles, ARTICLE_BYTES)), "\n";
