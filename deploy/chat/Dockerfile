# The hosted chat, for a service that runs containers. Build it in the root of the repository:
#   docker build -f deploy/chat/Dockerfile -t faultline-chat .
#   docker run -p 127.0.0.1:8080:8080 -v chat:/data faultline-chat
FROM mcr.microsoft.com/dotnet/sdk:10.0 AS build
COPY . /source
RUN dotnet publish /source/apps/Chat/Faultline.Chat.Cli -c Release -o /opt/faultline-chat

FROM mcr.microsoft.com/dotnet/aspnet:10.0
COPY --from=build /opt/faultline-chat /opt/faultline-chat
RUN install -d -o app /data
USER app
VOLUME /data
# Many hosting services set this variable.
ENV PORT=8080
EXPOSE 8080
CMD ["sh", "-c", "exec /opt/faultline-chat/faultline-chat chat-node --listen 0.0.0.0:$PORT --database /data/chat.db"]
