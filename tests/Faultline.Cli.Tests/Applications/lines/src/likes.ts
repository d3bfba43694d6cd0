// Express with Sequelize. The compiler drops the types and rewrites each await, so all lines move.
declare function require(name: string): any;

interface Like {
    total: number;

    update(values: { total: number }): Promise<void>;
}

interface Reply {
    json(body: object): void;
}

const { DataTypes, Sequelize } = require("sequelize");
const database = new Sequelize("postgres://postgres@db/postgres", { logging: false });
const likes = database.define("like", { total: DataTypes.INTEGER }, { timestamps: false });
const app = require("express")();

async function show(_request: unknown, reply: Reply) {
    reply.json(await likes.findByPk(1));
}

async function addLike(_request: unknown, reply: Reply) {
    const like: Like = await likes.findByPk(1); // READ

    await like.update({ total: like.total + 1 }); // WRITE
    reply.json({});
}

app.get("/likes", show).post("/likes", addLike).listen(8000);
