# Sinatra on Puma, with Active Record and pg.
require "active_record"
require "json"
require "sinatra"

ActiveRecord::Base.establish_connection(adapter: "postgresql", database: "postgres")
class Like < ActiveRecord::Base; end

set bind: "0.0.0.0", port: 8000, server: "puma", environment: :production
before { content_type :json }
after { ActiveRecord::Base.clear_active_connections! }

get("/likes") { Like.find(1).to_json }

post "/likes" do
  like = Like.find(1) # READ
  like.update!(total: like.total + 1) # WRITE
  "{}"
end
