// Express with pg and a pool of one, in which a request often sends the statement of another.
const express = require("express");
const { Pool } = require("pg");

const pool = new Pool({ max: 1 });
const app = express();

app.get("/likes", async (_request, response) => {
    response.json((await pool.query("SELECT total FROM likes")).rows[0]);
});

app.post("/likes", async (_request, response) => {
    const { rows } = await pool.query("SELECT total FROM likes"); // READ
    await pool.query("INSERT INTO fans VALUES ('someone')");
    await pool.query("UPDATE likes SET total = $1", [rows[0].total + 1]); // WRITE
    response.json({});
});

app.listen(8000);
