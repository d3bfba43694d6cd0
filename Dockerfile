# The faultline command for macOS and Windows, whose programs need Linux. See docs/how-to/install.md.
#   docker build -t faultline .
#   docker run --rm -v "$PWD:/work" faultline run kv-paxos
FROM mcr.microsoft.com/dotnet/sdk:10.0 AS build
COPY . /source
RUN bash /source/eng/release "linux-$(dpkg --print-architecture | sed s/amd64/x64/)"

FROM debian:12-slim
RUN --mount=type=bind,from=build,source=/source/artifacts/release,target=/release \
    apt-get update \
    && apt-get install -y --no-install-recommends /release/*.deb \
        ca-certificates chromium-headless-shell python3 tini \
    && rm -rf /var/lib/apt/lists/*
WORKDIR /work
# The first process of a container cannot trace others.
ENTRYPOINT ["tini", "-s", "--", "faultline"]
