services: { cache: { image: "cache:${SIZE}${VERSION:-}", volumes: [./cache:/cache] } }
