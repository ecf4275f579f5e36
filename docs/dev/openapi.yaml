# What skep serves of the Engine API. A test holds it against the routes.
openapi: 3.0.3
info:
  title: Engine API of skep
  version: '1.55'
  description: >-
    The Engine API over a simulated cluster. Every path may begin with a version, /v1.24 to /v1.55, and
    fields are there from the version on that has them. A client that names none gets the newest form, with
    what was taken away since 1.44 beside it.
    500, 501 and 503 are refusals here, as they are with a real engine: the swarm's own checks, what
    skep does not do, and machines that are no managers.
paths:
  /_ping:
    get:
      summary: Says that it is there.
      responses:
        '200': {$ref: '#/components/responses/Text'}
    head:
      summary: Says that it is there, in its headers.
      responses:
        '200': {$ref: '#/components/responses/Empty'}
  /version:
    get:
      summary: What this is.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
  /info:
    get:
      summary: The machine, and its part in the swarm.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
  /events:
    get:
      summary: What happens, as it happens.
      parameters:
        - {$ref: '#/components/parameters/since'}
        - {$ref: '#/components/parameters/until'}
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/Lines'}
        '400': {$ref: '#/components/responses/BadRequest'}
  /auth:
    post:
      summary: "Refused: no registry is asked."
      requestBody: {$ref: '#/components/requestBodies/any'}
      responses:
        '401': {$ref: '#/components/responses/Refused'}
  /system/df:
    get:
      summary: What is stored.
      parameters:
        - {$ref: '#/components/parameters/verbose'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
  /swarm:
    get:
      summary: The swarm and its join tokens.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /swarm/init:
    post:
      summary: Begins a swarm.
      requestBody: {$ref: '#/components/requestBodies/SwarmInit'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '501': {$ref: '#/components/responses/NotDone'}
        '503': {$ref: '#/components/responses/NotManager'}
  /swarm/join:
    post:
      summary: Joins the machine to a swarm.
      requestBody: {$ref: '#/components/requestBodies/SwarmJoin'}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /swarm/leave:
    post:
      summary: Takes the machine out of the swarm.
      parameters:
        - {$ref: '#/components/parameters/force'}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /swarm/update:
    post:
      summary: Changes the swarm.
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
      summary: The key that unlocks managers.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /swarm/unlock:
    post:
      summary: Unlocks this manager.
      requestBody: {$ref: '#/components/requestBodies/any'}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '409': {$ref: '#/components/responses/Conflict'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /nodes:
    get:
      summary: The nodes.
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
      summary: One node.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
    delete:
      summary: Removes a node.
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
      summary: Changes a node.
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
      summary: The services.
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
      summary: Creates a service.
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
      summary: One service.
      parameters:
        - {$ref: '#/components/parameters/insertDefaults'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
    delete:
      summary: Removes a service.
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /services/{name}/update:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Changes a service.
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
      summary: Lines of its tasks.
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
      summary: The tasks.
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
      summary: One task.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /tasks/{name}/logs:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Lines of a task.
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
      summary: The secrets.
      parameters:
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /secrets/create:
    post:
      summary: Creates a secret.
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
      summary: One secret.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
    delete:
      summary: Removes a secret.
      responses:
        '204': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /secrets/{name}/update:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Changes the labels of a secret.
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
      summary: The configs.
      parameters:
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /configs/create:
    post:
      summary: Creates a config.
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
      summary: One config.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
    delete:
      summary: Removes a config.
      responses:
        '204': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /configs/{name}/update:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Changes the labels of a config.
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
      summary: The networks.
      parameters:
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
  /networks/create:
    post:
      summary: Creates an overlay network.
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
      summary: One network.
      parameters:
        - {$ref: '#/components/parameters/scope'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
    delete:
      summary: Removes a network.
      responses:
        '204': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
        '503': {$ref: '#/components/responses/NotManager'}
  /networks/prune:
    post:
      summary: Removes networks that nobody is on.
      parameters:
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
  /networks/{name}/connect:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: "Refused: containers are on their service's networks."
      requestBody: {$ref: '#/components/requestBodies/any'}
      responses:
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '501': {$ref: '#/components/responses/NotDone'}
  /networks/{name}/disconnect:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Refused, likewise.
      requestBody: {$ref: '#/components/requestBodies/any'}
      responses:
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '501': {$ref: '#/components/responses/NotDone'}
  /volumes:
    get:
      summary: The machine's volumes.
      parameters:
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
  /volumes/create:
    post:
      summary: Creates a volume.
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
      summary: One volume.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
    delete:
      summary: Removes a volume.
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
      summary: Removes volumes that nobody uses.
      parameters:
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
  /containers/json:
    get:
      summary: The machine's containers: its own, and those of the swarm's tasks.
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
      summary: Makes a container of the machine's own.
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
      summary: Removes containers that do not run.
      parameters:
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
  /containers/{name}/json:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: One container.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /containers/{name}:
    parameters: [{$ref: '#/components/parameters/name'}]
    delete:
      summary: Removes a container; the swarm replaces a task's.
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
      summary: What is different from its image.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '501': {$ref: '#/components/responses/NotDone'}
  /containers/{name}/export:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Its files as an archive.
      responses:
        '200': {$ref: '#/components/responses/Archive'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '501': {$ref: '#/components/responses/NotDone'}
  /containers/{name}/archive:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Some of its files as an archive.
      parameters:
        - {$ref: '#/components/parameters/path'}
      responses:
        '200': {$ref: '#/components/responses/Archive'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '501': {$ref: '#/components/responses/NotDone'}
    head:
      summary: What kind of file it is.
      parameters:
        - {$ref: '#/components/parameters/path'}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '501': {$ref: '#/components/responses/NotDone'}
    put:
      summary: Unpacks an archive in it.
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
      summary: Its lines.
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
      summary: Its process.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /containers/{name}/stats:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Simulated figures.
      parameters:
        - {$ref: '#/components/parameters/stream'}
      responses:
        '200': {$ref: '#/components/responses/Lines'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /containers/{name}/exec:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Prepares a command.
      requestBody: {$ref: '#/components/requestBodies/ExecSpec'}
      responses:
        '201': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /containers/{name}/wait:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Answers when it has ended.
      parameters:
        - {$ref: '#/components/parameters/condition'}
      responses:
        '200': {$ref: '#/components/responses/Lines'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /containers/{name}/attach:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Its output, on a connection of its own.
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
      summary: "Nothing: its output does not depend on a size."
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
      summary: Starts it, if it is the machine's own.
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
      summary: Asks its process to end, and ends it after a while.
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
      summary: Stops and starts it; the swarm has another one for a task's.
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
      summary: Sends the process a signal.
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
      summary: Holds its process, if it is the machine's own.
      responses:
        '204': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '501': {$ref: '#/components/responses/NotDone'}
  /containers/{name}/unpause:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Lets it go on.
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
      summary: Calls it otherwise, if it is the machine's own.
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
      summary: Changes its limits and when it starts again, if it is the machine's own.
      requestBody: {$ref: '#/components/requestBodies/any'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '501': {$ref: '#/components/responses/NotDone'}
  /commit:
    post:
      summary: Makes an image of a container.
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
      summary: Builds an image as the classic builder does.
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
      summary: How a command fares.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /exec/{name}/start:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Runs it, on a connection of its own.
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
      summary: "Nothing: its output does not depend on a size."
      parameters:
        - {$ref: '#/components/parameters/h'}
        - {$ref: '#/components/parameters/w'}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /images/json:
    get:
      summary: The machine's images.
      parameters:
        - {$ref: '#/components/parameters/all'}
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /images/create:
    post:
      summary: Acts out a pull, or makes an image of files.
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
      summary: Removes images that no container uses.
      parameters:
        - {$ref: '#/components/parameters/filters'}
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
  /images/load:
    post:
      summary: Takes images of an archive in.
      requestBody: {$ref: '#/components/requestBodies/archive'}
      responses:
        '200': {$ref: '#/components/responses/Lines'}
  /images/get:
    get:
      summary: Images as an archive.
      parameters:
        - {$ref: '#/components/parameters/names'}
      responses:
        '200': {$ref: '#/components/responses/Archive'}
        '404': {$ref: '#/components/responses/NotFound'}
  /images/{name}/json:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: One image.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /images/{name}/history:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: The steps that it was made in.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /images/{name}/get:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: One image as an archive.
      responses:
        '200': {$ref: '#/components/responses/Archive'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /images/{name}/tag:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Gives it one more name.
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
      summary: Takes a name away, and the image with its last one.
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
      summary: "Refused: no registry is asked."
      responses:
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Refused'}
  /plugins:
    get:
      summary: Plugins that were made of folders.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
  /plugins/create:
    post:
      summary: Makes a plugin of a folder; no program of it runs.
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
      summary: One plugin.
      responses:
        '200': {$ref: '#/components/responses/JSON'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
  /plugins/{name}/enable:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Notes that it is enabled.
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
  /plugins/{name}/disable:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Notes that it is not.
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '500': {$ref: '#/components/responses/SwarmRefused'}
  /plugins/{name}/set:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Sets its variables.
      requestBody: {$ref: '#/components/requestBodies/texts'}
      responses:
        '204': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
  /plugins/{name}:
    parameters: [{$ref: '#/components/parameters/name'}]
    delete:
      summary: Removes it.
      parameters:
        - {$ref: '#/components/parameters/force'}
      responses:
        '200': {$ref: '#/components/responses/Empty'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
components:
  parameters:
    name: {name: name, in: path, required: true, schema: {type: string, minLength: 1, pattern: '^[a-zA-Z0-9][a-zA-Z0-9_.-]*$'}, example: web, description: An id, a name or the beginning of an id.}
    all: {name: all, in: query, schema: {type: boolean}, description: 'Those that have ended, too.'}
    container: {name: container, in: query, schema: {type: string}, description: 'Which container.'}
    condition: {name: condition, in: query, schema: {type: string}, description: 'not-running, next-exit or removed.'}
    dockerfile: {name: dockerfile, in: query, schema: {type: string}, description: 'Its path in the archive.'}
    link: {name: link, in: query, schema: {type: boolean}, description: 'A link, PARENT/ALIAS, and no container.'}
    names: {name: names, in: query, schema: {type: string}, description: 'An image; again for more.'}
    nocache: {name: nocache, in: query, schema: {type: boolean}, description: 'Do each step anew.'}
    path: {name: path, in: query, schema: {type: string}, description: 'Where in the container.'}
    size: {name: size, in: query, schema: {type: boolean}, description: 'With the bytes that were written.'}
    t_: {name: t, in: query, schema: {type: string}, description: 'What the image is called.'}
    target: {name: target, in: query, schema: {type: string}, description: 'The last stage that is wanted.'}
    v: {name: v, in: query, schema: {type: boolean}, description: 'With its volumes that have no name.'}
    details: {name: details, in: query, schema: {type: boolean}, description: 'With what a line is of.'}
    filters: {name: filters, in: query, schema: {type: string}, description: 'Filters as JSON, in either form that engines take.'}
    follow: {name: follow, in: query, schema: {type: boolean}, description: 'Go on with new lines.'}
    force: {name: force, in: query, schema: {type: boolean}, description: 'Even if it is in use, down or running.'}
    fromImage: {name: fromImage, in: query, schema: {type: string}, description: 'What to pull.'}
    h: {name: h, in: query, schema: {type: integer}, description: 'Rows.'}
    insertDefaults: {name: insertDefaults, in: query, schema: {type: boolean}, description: 'Fill in what is not set.'}
    limit: {name: limit, in: query, schema: {type: integer}, description: 'So many at most.'}
    logs: {name: logs, in: query, schema: {type: boolean}, description: 'What was printed before, too.'}
    newName: {name: name, in: query, schema: {type: string}, description: 'A name.'}
    repo: {name: repo, in: query, schema: {type: string}, description: 'A repository.'}
    rollback: {name: rollback, in: query, schema: {type: string}, description: 'previous, to go back.'}
    rotateManagerToken: {name: rotateManagerToken, in: query, schema: {type: boolean}, description: 'A new token.'}
    rotateManagerUnlockKey: {name: rotateManagerUnlockKey, in: query, schema: {type: boolean}, description: 'A new key.'}
    rotateWorkerToken: {name: rotateWorkerToken, in: query, schema: {type: boolean}, description: 'A new token.'}
    scope: {name: scope, in: query, schema: {type: string}, description: 'swarm or local.'}
    signal: {name: signal, in: query, schema: {type: string}, description: 'A name or a number.'}
    since: {name: since, in: query, schema: {type: string}, description: 'Unix seconds.'}
    status: {name: status, in: query, schema: {type: boolean}, description: 'Count tasks.'}
    stderr: {name: stderr, in: query, schema: {type: boolean}, description: 'What was complained.'}
    stdout: {name: stdout, in: query, schema: {type: boolean}, description: 'What was printed.'}
    stream: {name: stream, in: query, schema: {type: boolean}, description: 'Go on every second.'}
    t: {name: t, in: query, schema: {type: integer}, description: 'Seconds until the process is killed.'}
    tag: {name: tag, in: query, schema: {type: string}, description: 'Which tag.'}
    tail: {name: tail, in: query, schema: {type: string}, description: 'So many of the last lines, or all.'}
    timestamps: {name: timestamps, in: query, schema: {type: boolean}, description: 'With the time of each line.'}
    until: {name: until, in: query, schema: {type: string}, description: 'Unix seconds.'}
    verbose: {name: verbose, in: query, schema: {type: boolean}, description: 'With all that there is.'}
    version: {name: version, in: query, schema: {type: integer}, description: 'The version of the object that was read.'}
    w: {name: w, in: query, schema: {type: integer}, description: 'Columns.'}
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
    Empty: {description: Done.}
    Text: {description: Two letters., content: {text/plain; charset=utf-8: {schema: {type: string}}}}
    JSON: {description: What was asked for., content: {application/json: {schema: {}}}}
    Lines: {description: 'JSON, one object a line.'}
    Archive: {description: 'A tar archive.'}
    Bytes: {description: 'Frames, or the bytes of a terminal.'}
    BadRequest: {description: 'The request cannot be read or says what cannot be.', content: {application/json: {schema: {$ref: '#/components/schemas/Refusal'}}}}
    Refused: {description: 'Not done here.', content: {application/json: {schema: {$ref: '#/components/schemas/Refusal'}}}}
    NotFound: {description: 'There is no such thing.', content: {application/json: {schema: {$ref: '#/components/schemas/Refusal'}}}}
    Conflict: {description: 'It is in use, runs, or is there already.', content: {application/json: {schema: {$ref: '#/components/schemas/Refusal'}}}}
    SwarmRefused: {description: 'The swarm refuses, or has no leader.', content: {application/json: {schema: {$ref: '#/components/schemas/Refusal'}}}}
    NotDone: {description: 'skep does not do that.', content: {application/json: {schema: {$ref: '#/components/schemas/Refusal'}}}}
    NotManager: {description: 'The machine is no manager, or not reachable.', content: {application/json: {schema: {$ref: '#/components/schemas/Refusal'}}}}
