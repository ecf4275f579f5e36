# The Engine API endpoints that skep serves. A test compares this file with the routes.
openapi: 3.0.3
info:
  title: Engine API of skep
  version: '1.55'
  description: >-
    The Docker Engine API for a simulated cluster. Every path accepts a version prefix from /v1.24 to /v1.55,
    and responses contain the fields of that version. A request without a version gets the newest format,
    plus the fields that were removed after 1.44.
    As with a real engine, 500, 501 and 503 are expected error responses. 500 means that the swarm rejected
    the request, 501 that skep does not support it, and 503 that the machine is not a manager.
paths:
  /_ping:
    get:
      summary: Check that the server is reachable.
      responses:
        '200': {$ref: '#/components/responses/Text'}
    head:
      summary: Check that the server is reachable, and return only the headers.
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /version:
    get:
      summary: Get the engine and API versions.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
  /info:
    get:
      summary: Get information about the machine and its swarm membership.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
  /events:
    get:
      summary: Stream events.
      parameters:
        - {$ref: '#/components/parameters/since'}
        - {$ref: '#/components/parameters/until'}
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/Lines'}
        '400': {$ref: '#/components/responses/BadRequest'}
  /auth:
    post:
      summary: Always rejected, because skep does not contact registries.
      requestBody: {$ref: '#/components/requestBodies/any'}
      responses:
        '401': {$ref: '#/components/responses/Refused'}
  /system/df:
    get:
      summary: Get disk usage.
      parameters:
        - {$ref: '#/components/parameters/verbose'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
  /swarm:
    get:
      summary: Inspect the swarm, including its join tokens.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /swarm/init:
    post:
      summary: Initialize a swarm.
      requestBody: {$ref: '#/components/requestBodies/SwarmInit'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '501': {$ref: '#/components/responses/NotDone'}
        '503': {$ref: '#/components/responses/NotManager'}
  /swarm/join:
    post:
      summary: Join a swarm.
      requestBody: {$ref: '#/components/requestBodies/SwarmJoin'}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /swarm/leave:
    post:
      summary: Leave the swarm.
      parameters:
        - {$ref: '#/components/parameters/force'}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /swarm/update:
    post:
      summary: Update the swarm.
      parameters:
        - {$ref: '#/components/parameters/version'}
        - {$ref: '#/components/parameters/rotateWorkerToken'}
        - {$ref: '#/components/parameters/rotateManagerToken'}
        - {$ref: '#/components/parameters/rotateManagerUnlockKey'}
      requestBody: {$ref: '#/components/requestBodies/any'}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /swarm/unlockkey:
    get:
      summary: Get the unlock key for managers.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /swarm/unlock:
    post:
      summary: Unlock this manager.
      requestBody: {$ref: '#/components/requestBodies/any'}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '409': {$ref: '#/components/responses/Conflict'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /nodes:
    get:
      summary: List nodes.
      parameters:
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /nodes/{name}:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Inspect a node.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
    delete:
      summary: Remove a node.
      parameters:
        - {$ref: '#/components/parameters/force'}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /nodes/{name}/update:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Update a node.
      parameters:
        - {$ref: '#/components/parameters/version'}
      requestBody: {$ref: '#/components/requestBodies/NodeSpec'}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /services:
    get:
      summary: List services.
      parameters:
        - {$ref: '#/components/parameters/filters'}
        - {$ref: '#/components/parameters/status'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /services/create:
    post:
      summary: Create a service.
      requestBody: {$ref: '#/components/requestBodies/ServiceSpec'}
      responses:
        '201': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '501': {$ref: '#/components/responses/NotDone'}
        '503': {$ref: '#/components/responses/NotManager'}
  /services/{name}:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Inspect a service.
      parameters:
        - {$ref: '#/components/parameters/insertDefaults'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
    delete:
      summary: Remove a service.
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /services/{name}/update:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Update a service.
      parameters:
        - {$ref: '#/components/parameters/version'}
        - {$ref: '#/components/parameters/rollback'}
      requestBody: {$ref: '#/components/requestBodies/ServiceSpec'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '501': {$ref: '#/components/responses/NotDone'}
        '503': {$ref: '#/components/responses/NotManager'}
  /services/{name}/logs:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Get the logs of a service's tasks.
      parameters:
        - {$ref: '#/components/parameters/stdout'}
        - {$ref: '#/components/parameters/stderr'}
        - {$ref: '#/components/parameters/follow'}
        - {$ref: '#/components/parameters/tail'}
        - {$ref: '#/components/parameters/since'}
        - {$ref: '#/components/parameters/until'}
        - {$ref: '#/components/parameters/timestamps'}
        - {$ref: '#/components/parameters/details'}
      responses:
        '200': {$ref: '#/components/responses/Bytes'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /tasks:
    get:
      summary: List tasks.
      parameters:
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /tasks/{name}:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Inspect a task.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /tasks/{name}/logs:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Get a task's logs.
      parameters:
        - {$ref: '#/components/parameters/stdout'}
        - {$ref: '#/components/parameters/stderr'}
        - {$ref: '#/components/parameters/follow'}
        - {$ref: '#/components/parameters/tail'}
        - {$ref: '#/components/parameters/since'}
        - {$ref: '#/components/parameters/until'}
        - {$ref: '#/components/parameters/timestamps'}
        - {$ref: '#/components/parameters/details'}
      responses:
        '200': {$ref: '#/components/responses/Bytes'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /secrets:
    get:
      summary: List secrets.
      parameters:
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /secrets/create:
    post:
      summary: Create a secret.
      requestBody: {$ref: '#/components/requestBodies/DataSpec'}
      responses:
        '201': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '409': {$ref: '#/components/responses/Conflict'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /secrets/{name}:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Inspect a secret.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
    delete:
      summary: Remove a secret.
      responses:
        '204': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /secrets/{name}/update:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Update a secret's labels.
      parameters:
        - {$ref: '#/components/parameters/version'}
      requestBody: {$ref: '#/components/requestBodies/DataSpec'}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /configs:
    get:
      summary: List configs.
      parameters:
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /configs/create:
    post:
      summary: Create a config.
      requestBody: {$ref: '#/components/requestBodies/DataSpec'}
      responses:
        '201': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '409': {$ref: '#/components/responses/Conflict'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /configs/{name}:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Inspect a config.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
    delete:
      summary: Remove a config.
      responses:
        '204': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /configs/{name}/update:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Update a config's labels.
      parameters:
        - {$ref: '#/components/parameters/version'}
      requestBody: {$ref: '#/components/requestBodies/DataSpec'}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /networks:
    get:
      summary: List networks.
      parameters:
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
  /networks/create:
    post:
      summary: Create a swarm-scoped or local network.
      requestBody: {$ref: '#/components/requestBodies/NetworkSpec'}
      responses:
        '201': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '501': {$ref: '#/components/responses/NotDone'}
  /networks/{name}:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Inspect a network.
      parameters:
        - {$ref: '#/components/parameters/scope'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
    delete:
      summary: Remove a network.
      responses:
        '204': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /networks/prune:
    post:
      summary: Remove unused networks.
      parameters:
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
  /networks/{name}/connect:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Connect a standalone container to a network.
      requestBody: {$ref: '#/components/requestBodies/any'}
      responses:
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '501': {$ref: '#/components/responses/NotDone'}
  /networks/{name}/disconnect:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Disconnect a standalone container from a network.
      requestBody: {$ref: '#/components/requestBodies/any'}
      responses:
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '501': {$ref: '#/components/responses/NotDone'}
  /volumes:
    get:
      summary: List the machine's volumes.
      parameters:
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
  /volumes/create:
    post:
      summary: Create a volume.
      requestBody: {$ref: '#/components/requestBodies/VolumeSpec'}
      responses:
        '201': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '501': {$ref: '#/components/responses/NotDone'}
  /volumes/{name}:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Inspect a volume.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
    delete:
      summary: Remove a volume.
      parameters:
        - {$ref: '#/components/parameters/force'}
      responses:
        '204': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
  /volumes/prune:
    post:
      summary: Remove unused volumes.
      parameters:
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
  /containers/json:
    get:
      summary: List the machine's standalone and task containers.
      parameters:
        - {$ref: '#/components/parameters/all'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/size'}
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /containers/create:
    post:
      summary: Create a standalone container.
      parameters:
        - {$ref: '#/components/parameters/newName'}
      requestBody: {$ref: '#/components/requestBodies/ContainerSpec'}
      responses:
        '201': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '501': {$ref: '#/components/responses/NotDone'}
  /containers/prune:
    post:
      summary: Remove stopped containers.
      parameters:
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
  /containers/{name}/json:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Inspect a container.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /containers/{name}:
    parameters: [{$ref: '#/components/parameters/name'}]
    delete:
      summary: Remove a container. For a task container, the swarm starts a replacement task.
      parameters:
        - {$ref: '#/components/parameters/force'}
        - {$ref: '#/components/parameters/v'}
        - {$ref: '#/components/parameters/link'}
      responses:
        '204': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '501': {$ref: '#/components/responses/NotDone'}
  /containers/{name}/changes:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: List the files that differ from a container's image.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '501': {$ref: '#/components/responses/NotDone'}
  /containers/{name}/export:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Export a container's file system as a tar archive.
      responses:
        '200': {$ref: '#/components/responses/Archive'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '501': {$ref: '#/components/responses/NotDone'}
  /containers/{name}/archive:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Get a path in a container as a tar archive.
      parameters:
        - {$ref: '#/components/parameters/path'}
      responses:
        '200': {$ref: '#/components/responses/Archive'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '501': {$ref: '#/components/responses/NotDone'}
    head:
      summary: Get information about a path in a container, in a response header.
      parameters:
        - {$ref: '#/components/parameters/path'}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '501': {$ref: '#/components/responses/NotDone'}
    put:
      summary: Extract a tar archive into a container.
      parameters:
        - {$ref: '#/components/parameters/path'}
      requestBody: {$ref: '#/components/requestBodies/archive'}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '501': {$ref: '#/components/responses/NotDone'}
  /containers/{name}/logs:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Get a container's logs.
      parameters:
        - {$ref: '#/components/parameters/stdout'}
        - {$ref: '#/components/parameters/stderr'}
        - {$ref: '#/components/parameters/follow'}
        - {$ref: '#/components/parameters/tail'}
        - {$ref: '#/components/parameters/since'}
        - {$ref: '#/components/parameters/until'}
        - {$ref: '#/components/parameters/timestamps'}
        - {$ref: '#/components/parameters/details'}
      responses:
        '200': {$ref: '#/components/responses/Bytes'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /containers/{name}/top:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: List a container's processes.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /containers/{name}/stats:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Get a container's simulated resource usage.
      parameters:
        - {$ref: '#/components/parameters/stream'}
      responses:
        '200': {$ref: '#/components/responses/Lines'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /containers/{name}/exec:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Create an exec instance.
      requestBody: {$ref: '#/components/requestBodies/ExecSpec'}
      responses:
        '201': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /containers/{name}/wait:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Wait for a container to exit.
      parameters:
        - {$ref: '#/components/parameters/condition'}
      responses:
        '200': {$ref: '#/components/responses/Lines'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /containers/{name}/attach:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Attach to a container's output over a hijacked connection. Standalone containers also accept input.
      parameters:
        - {$ref: '#/components/parameters/stream'}
        - {$ref: '#/components/parameters/logs'}
        - {$ref: '#/components/parameters/stdout'}
        - {$ref: '#/components/parameters/stderr'}
      responses:
        '101': {$ref: '#/components/responses/Empty'}
        '200': {$ref: '#/components/responses/Bytes'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /containers/{name}/resize:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Accepted but has no effect, because output does not depend on the terminal size.
      parameters:
        - {$ref: '#/components/parameters/h'}
        - {$ref: '#/components/parameters/w'}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /containers/{name}/start:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Start a standalone container. An exited task container cannot be started, because the swarm replaces its task.
      responses:
        '204': {$ref: '#/components/responses/Empty'}
        '304': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '501': {$ref: '#/components/responses/NotDone'}
  /containers/{name}/stop:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Stop a container, and kill it after a timeout.
      parameters:
        - {$ref: '#/components/parameters/t'}
        - {$ref: '#/components/parameters/signal'}
      responses:
        '204': {$ref: '#/components/responses/Empty'}
        '304': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '501': {$ref: '#/components/responses/NotDone'}
  /containers/{name}/restart:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Restart a container. For a task container, the swarm starts a replacement task.
      parameters:
        - {$ref: '#/components/parameters/t'}
        - {$ref: '#/components/parameters/signal'}
      responses:
        '204': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '501': {$ref: '#/components/responses/NotDone'}
  /containers/{name}/kill:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Send a signal to a container.
      parameters:
        - {$ref: '#/components/parameters/signal'}
      responses:
        '204': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /containers/{name}/pause:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Pause a standalone container.
      responses:
        '204': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '501': {$ref: '#/components/responses/NotDone'}
  /containers/{name}/unpause:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Unpause a standalone container.
      responses:
        '204': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '501': {$ref: '#/components/responses/NotDone'}
  /containers/{name}/rename:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Rename a standalone container.
      parameters:
        - {$ref: '#/components/parameters/newName'}
      responses:
        '204': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '501': {$ref: '#/components/responses/NotDone'}
  /containers/{name}/update:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Update a standalone container's resource limits and restart policy.
      requestBody: {$ref: '#/components/requestBodies/any'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '501': {$ref: '#/components/responses/NotDone'}
  /commit:
    post:
      summary: Create an image from a container.
      parameters:
        - {$ref: '#/components/parameters/container'}
        - {$ref: '#/components/parameters/repo'}
        - {$ref: '#/components/parameters/tag'}
      requestBody: {$ref: '#/components/requestBodies/any'}
      responses:
        '201': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '501': {$ref: '#/components/responses/NotDone'}
  /build:
    post:
      summary: Build an image like the classic builder.
      parameters:
        - {$ref: '#/components/parameters/t_'}
        - {$ref: '#/components/parameters/dockerfile'}
        - {$ref: '#/components/parameters/target'}
        - {$ref: '#/components/parameters/nocache'}
      requestBody: {$ref: '#/components/requestBodies/archive'}
      responses:
        '200': {$ref: '#/components/responses/Lines'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '501': {$ref: '#/components/responses/NotDone'}
  /exec/{name}/json:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Inspect an exec instance.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /exec/{name}/start:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Start an exec instance over a hijacked connection.
      requestBody: {$ref: '#/components/requestBodies/any'}
      responses:
        '101': {$ref: '#/components/responses/Empty'}
        '200': {$ref: '#/components/responses/Bytes'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /exec/{name}/resize:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Accepted but has no effect, because output does not depend on the terminal size.
      parameters:
        - {$ref: '#/components/parameters/h'}
        - {$ref: '#/components/parameters/w'}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /images/json:
    get:
      summary: List the machine's images.
      parameters:
        - {$ref: '#/components/parameters/all'}
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /images/create:
    post:
      summary: Simulate a pull, or import an image from a tar archive.
      parameters:
        - {$ref: '#/components/parameters/fromImage'}
        - {$ref: '#/components/parameters/tag'}
      responses:
        '200': {$ref: '#/components/responses/Lines'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '501': {$ref: '#/components/responses/NotDone'}
  /images/prune:
    post:
      summary: Remove unused images.
      parameters:
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
  /images/load:
    post:
      summary: Load images from a tar archive.
      requestBody: {$ref: '#/components/requestBodies/archive'}
      responses:
        '200': {$ref: '#/components/responses/Lines'}
  /images/get:
    get:
      summary: Save several images as a tar archive.
      parameters:
        - {$ref: '#/components/parameters/names'}
      responses:
        '200': {$ref: '#/components/responses/Archive'}
        '404': {$ref: '#/components/responses/NotFound'}
  /images/{name}/json:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Inspect an image.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /images/{name}/history:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Get an image's build history.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /images/{name}/get:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Save an image as a tar archive.
      responses:
        '200': {$ref: '#/components/responses/Archive'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /images/{name}/tag:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Tag an image.
      parameters:
        - {$ref: '#/components/parameters/repo'}
        - {$ref: '#/components/parameters/tag'}
      responses:
        '201': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /images/{name}:
    parameters: [{$ref: '#/components/parameters/name'}]
    delete:
      summary: Remove a tag, and remove the image if that was its last tag.
      parameters:
        - {$ref: '#/components/parameters/force'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /distribution/{name}/json:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Always rejected, because skep does not contact registries.
      responses:
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Refused'}
  /plugins:
    get:
      summary: List the plugins that were created from directories.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
  /plugins/create:
    post:
      summary: Create a plugin from a directory. The plugin's code never runs.
      parameters:
        - {$ref: '#/components/parameters/newName'}
      requestBody: {$ref: '#/components/requestBodies/archive'}
      responses:
        '204': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '409': {$ref: '#/components/responses/Conflict'}
  /plugins/{name}/json:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Inspect a plugin.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /plugins/{name}/enable:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Mark a plugin as enabled.
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
  /plugins/{name}/disable:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Mark a plugin as disabled.
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
  /plugins/{name}/set:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Set a plugin's variables.
      requestBody: {$ref: '#/components/requestBodies/texts'}
      responses:
        '204': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /plugins/{name}:
    parameters: [{$ref: '#/components/parameters/name'}]
    delete:
      summary: Remove a plugin.
      parameters:
        - {$ref: '#/components/parameters/force'}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  parameters:
    name: {name: name, in: path, required: true, schema: {type: string, minLength: 1, pattern: '^[a-zA-Z0-9][a-zA-Z0-9_.-]*$'}, example: web, description: 'An ID, a name or a unique ID prefix.'}
    all: {name: all, in: query, schema: {type: boolean}, description: 'Include stopped containers or intermediate images.'}
    container: {name: container, in: query, schema: {type: string}, description: 'The ID or name of the container.'}
    condition: {name: condition, in: query, schema: {type: string}, description: 'The state to wait for (not-running, next-exit or removed).'}
    dockerfile: {name: dockerfile, in: query, schema: {type: string}, description: 'The path of the Dockerfile in the build context.'}
    link: {name: link, in: query, schema: {type: boolean}, description: 'Remove the link named PARENT/ALIAS instead of a container.'}
    names: {name: names, in: query, schema: {type: string}, description: 'An image name. Repeat the parameter for several images.'}
    nocache: {name: nocache, in: query, schema: {type: boolean}, description: 'Do not use the build cache.'}
    path: {name: path, in: query, schema: {type: string}, description: 'The path in the container.'}
    size: {name: size, in: query, schema: {type: boolean}, description: 'Include the size of the files that each container has written.'}
    t_: {name: t, in: query, schema: {type: string}, description: 'The name and optional tag of the image.'}
    target: {name: target, in: query, schema: {type: string}, description: 'The build stage to stop at.'}
    v: {name: v, in: query, schema: {type: boolean}, description: 'Also remove the anonymous volumes of the container.'}
    details: {name: details, in: query, schema: {type: boolean}, description: 'Include the node, service and task IDs of each line.'}
    filters: {name: filters, in: query, schema: {type: string}, description: 'JSON filters that map each key to an array of values or to an object of booleans.'}
    follow: {name: follow, in: query, schema: {type: boolean}, description: 'Keep streaming new lines.'}
    force: {name: force, in: query, schema: {type: boolean}, description: 'Proceed even if the object is in use, down or running.'}
    fromImage: {name: fromImage, in: query, schema: {type: string}, description: 'The image to pull.'}
    h: {name: h, in: query, schema: {type: integer}, description: 'The terminal height in rows.'}
    insertDefaults: {name: insertDefaults, in: query, schema: {type: boolean}, description: 'Fill in default values for unset fields.'}
    limit: {name: limit, in: query, schema: {type: integer}, description: 'The maximum number of results.'}
    logs: {name: logs, in: query, schema: {type: boolean}, description: 'Include earlier output.'}
    newName: {name: name, in: query, schema: {type: string}, description: 'The name to assign.'}
    repo: {name: repo, in: query, schema: {type: string}, description: 'The repository name.'}
    rollback: {name: rollback, in: query, schema: {type: string}, description: 'Set to previous to roll back to the previous spec.'}
    rotateManagerToken: {name: rotateManagerToken, in: query, schema: {type: boolean}, description: 'Rotate the manager join token.'}
    rotateManagerUnlockKey: {name: rotateManagerUnlockKey, in: query, schema: {type: boolean}, description: 'Rotate the manager unlock key.'}
    rotateWorkerToken: {name: rotateWorkerToken, in: query, schema: {type: boolean}, description: 'Rotate the worker join token.'}
    scope: {name: scope, in: query, schema: {type: string}, description: 'The network scope (swarm or local).'}
    signal: {name: signal, in: query, schema: {type: string}, description: 'The signal name or number.'}
    since: {name: since, in: query, schema: {type: string}, description: 'The start time, in Unix seconds.'}
    status: {name: status, in: query, schema: {type: boolean}, description: 'Include task counts.'}
    stderr: {name: stderr, in: query, schema: {type: boolean}, description: 'Include stderr.'}
    stdout: {name: stdout, in: query, schema: {type: boolean}, description: 'Include stdout.'}
    stream: {name: stream, in: query, schema: {type: boolean}, description: 'Keep streaming output. Statistics are sent once a second.'}
    t: {name: t, in: query, schema: {type: integer}, description: 'The number of seconds to wait before killing the process.'}
    tag: {name: tag, in: query, schema: {type: string}, description: 'The image tag.'}
    tail: {name: tail, in: query, schema: {type: string}, description: 'The number of lines to return from the end of the log, or all.'}
    timestamps: {name: timestamps, in: query, schema: {type: boolean}, description: 'Prefix each line with its timestamp.'}
    until: {name: until, in: query, schema: {type: string}, description: 'The end time, in Unix seconds.'}
    verbose: {name: verbose, in: query, schema: {type: boolean}, description: 'List the individual objects in each summary.'}
    version: {name: version, in: query, schema: {type: integer}, description: 'The version of the object when the client read it.'}
    w: {name: w, in: query, schema: {type: integer}, description: 'The terminal width in columns.'}
  requestBodies:
    any: {content: {application/json: {schema: {type: object}}}}
    archive: {content: {application/x-tar: {schema: {type: string, format: binary}}}}
    texts: {content: {application/json: {schema: {type: array, items: {type: string}}}}}
    ContainerSpec: {required: true, content: {application/json: {schema: {type: object, properties: {Image: {type: string}, Cmd: {type: array, items: {type: string}}, Env: {type: array, items: {type: string}}, Tty: {type: boolean}, Labels: {type: object, additionalProperties: {type: string}}, HostConfig: {type: object, properties: {NetworkMode: {type: string}, Binds: {type: array, items: {type: string}}, AutoRemove: {type: boolean}, RestartPolicy: {type: object, properties: {Name: {type: string}, MaximumRetryCount: {type: integer}}}}}}}}}}
    SwarmInit: {required: true, content: {application/json: {schema: {type: object, properties: {AdvertiseAddr: {type: string}, AutoLockManagers: {type: boolean}, ForceNewCluster: {type: boolean}}}}}}
    SwarmJoin: {required: true, content: {application/json: {schema: {type: object, properties: {RemoteAddrs: {type: array, items: {type: string}}, JoinToken: {type: string}}}}}}
    NodeSpec: {required: true, content: {application/json: {schema: {type: object, properties: {Labels: {type: object, additionalProperties: {type: string}}, Role: {type: string, enum: [worker, manager]}, Availability: {type: string, enum: [active, pause, drain]}}}}}}
    DataSpec: {required: true, content: {application/json: {schema: {type: object, properties: {Name: {type: string}, Data: {type: string, format: byte}, Labels: {type: object, additionalProperties: {type: string}}}}}}}
    NetworkSpec: {required: true, content: {application/json: {schema: {type: object, properties: {Name: {type: string}, Driver: {type: string}, Attachable: {type: boolean}, Labels: {type: object, additionalProperties: {type: string}}}}}}}
    VolumeSpec: {required: true, content: {application/json: {schema: {type: object, properties: {Name: {type: string}, Driver: {type: string}, Labels: {type: object, additionalProperties: {type: string}}, DriverOpts: {type: object, additionalProperties: {type: string}}}}}}}
    ExecSpec: {required: true, content: {application/json: {schema: {type: object, properties: {Cmd: {type: array, items: {type: string}}, Tty: {type: boolean}, Env: {type: array, items: {type: string}}}}}}}
    ServiceSpec:
      required: true
      content:
        application/json:
          schema:
            type: object
            properties:
              Name: {type: string}
              Labels: {type: object, additionalProperties: {type: string}}
              TaskTemplate:
                type: object
                properties:
                  ContainerSpec: {type: object, properties: {Image: {type: string}, Args: {type: array, items: {type: string}}, Env: {type: array, items: {type: string}}, StopGracePeriod: {type: integer}}}
                  Placement: {type: object, properties: {Constraints: {type: array, items: {type: string}}, MaxReplicas: {type: integer}}}
                  RestartPolicy: {type: object, properties: {Condition: {type: string}, Delay: {type: integer}, MaxAttempts: {type: integer}}}
                  Networks: {type: array, items: {type: object, properties: {Target: {type: string}, Aliases: {type: array, items: {type: string}}}}}
              Mode: {type: object, properties: {Replicated: {type: object, properties: {Replicas: {type: integer}}}}}
              UpdateConfig: {type: object, properties: {Parallelism: {type: integer}, Delay: {type: integer}, Order: {type: string}, FailureAction: {type: string}, MaxFailureRatio: {type: number}}}
              EndpointSpec: {type: object, properties: {Mode: {type: string}, Ports: {type: array, items: {type: object, properties: {Protocol: {type: string}, TargetPort: {type: integer}, PublishedPort: {type: integer}, PublishMode: {type: string}}}}}}
  schemas:
    Refusal: {type: object, required: [message], properties: {message: {type: string, minLength: 1}}}
  responses:
    Empty: {description: 'Success, with no response body.'}
    Text: {description: 'The text OK.', content: {text/plain; charset=utf-8: {schema: {type: string}}}}
    JSON: {description: 'The result as JSON.', content: {application/json: {schema: {}}}}
    Lines: {description: 'A stream of JSON objects, one per line.'}
    Archive: {description: 'A tar archive.'}
    Bytes: {description: 'A multiplexed stream, or raw bytes for a TTY.'}
    BadRequest: {description: 'The request is malformed or has an invalid value.', content: {application/json: {schema: {$ref: '#/components/schemas/Refusal'}}}}
    Refused: {description: 'The operation is not permitted.', content: {application/json: {schema: {$ref: '#/components/schemas/Refusal'}}}}
    NotFound: {description: 'The object does not exist.', content: {application/json: {schema: {$ref: '#/components/schemas/Refusal'}}}}
    Conflict: {description: 'The object is in use, is running or already exists.', content: {application/json: {schema: {$ref: '#/components/schemas/Refusal'}}}}
    SwarmRefused: {description: 'The swarm rejected the request or has no leader.', content: {application/json: {schema: {$ref: '#/components/schemas/Refusal'}}}}
    NotDone: {description: 'skep does not support this operation.', content: {application/json: {schema: {$ref: '#/components/schemas/Refusal'}}}}
    NotManager: {description: 'The machine is not a manager or is unreachable.', content: {application/json: {schema: {$ref: '#/components/schemas/Refusal'}}}}
