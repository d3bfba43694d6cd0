# A server that takes a minute for each greeting, and three clients.
require 'socket'

server = TCPServer.new('127.0.0.1', 7000)
3.times { Thread.new { server.accept.tap { |client| sleep 60; client.write('hello') }.close } }
clients = Array.new(3) { Thread.new { puts "#{TCPSocket.new('127.0.0.1', 7000).read} #{Time.now.to_f} #{rand} #{'text'.hash}" } }
clients.each(&:join)
