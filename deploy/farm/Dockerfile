# One image for the coordinator and the workers. Build it in the root of the repository:
#   docker build -f deploy/farm/Dockerfile -t faultline-farm .
FROM mcr.microsoft.com/dotnet/sdk:10.0 AS build
COPY . /source
RUN dotnet publish /source/src/workbench/Faultline.Farm -c Release -o /opt/faultline-farm

FROM mcr.microsoft.com/dotnet/aspnet:10.0
COPY --from=build /opt/faultline-farm /opt/faultline-farm
ENV FAULTLINE_KEYS=/etc/faultline-farm/keys
EXPOSE 7400
ENTRYPOINT ["/opt/faultline-farm/faultline-farm"]
