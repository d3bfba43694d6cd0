<?php
// php-fpm behind nginx, with PDO.
final class Likes
{
    public function __construct(private PDO $db)
    {
    }

    public function total(): int
    {
        return $this->db->query("SELECT total FROM likes")->fetchColumn();
    }

    public function add(): void
    {
        $total = $this->total(); // READ
        $this->db->prepare("UPDATE likes SET total = ?")->execute([$total + 1]); // WRITE
    }
}

$likes = new Likes(new PDO("pgsql:host=db;user=postgres;sslmode=disable"));
header("Content-Type: application/json");
if ($_SERVER["REQUEST_METHOD"] === "POST") {
    $likes->add();
    exit("{}");
}

echo json_encode(["total" => $likes->total()]);
