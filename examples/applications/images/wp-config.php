<?php
foreach (['DB_HOST', 'DB_NAME', 'DB_USER', 'DB_PASSWORD'] as $name) {
    define($name, getenv("WORDPRESS_$name"));
}
define('DB_CHARSET', 'utf8mb4');
eval(getenv('WORDPRESS_CONFIG_EXTRA'));
$table_prefix = 'wp_';
require_once ABSPATH . 'wp-settings.php';
