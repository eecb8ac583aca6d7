openapi: 3.1.0
paths:
  /samples:
    get:
      operationId: listSamples
      x-permission: read
      parameters:
        - {$ref: "#/components/parameters/size"}
        - name: color
          in: query
          schema: {type: array, items: {type: string, enum: [red, green]}}
      responses:
        "200": {$ref: "#/components/responses/Sample"}
        "404": {description: None}
  /samples/{id}:
    delete:
      operationId: deleteSample
      x-permission: samples:delete
      parameters:
        - name: id
          in: path
          schema: {type: string, format: uuid}
components:
  responses:
    Sample:
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Sample"}
  parameters:
    size:
      name: size
      in: query
      schema: {type: integer, minimum: 1, maximum: 20, default: 5}
  schemas:
    Sample:
      type: object
      required: [id, name, size, count, colors, part, secret]
      properties:
        id: {type: string, format: uuid}
        name: {type: string, maxLength: 9}
        size: {type: integer}
        count: {type: integer, format: int64, minimum: 0}
        weight: {type: number}
        colors: {type: array, items: {type: string, enum: [red, green]}}
        shape: {type: string, enum: [round, square]}
        secret: {type: string, format: password, maxLength: 100}
        part: {$ref: "#/components/schemas/Part"}
        parts: {type: array, items: {$ref: "#/components/schemas/Part"}}
        groups:
          type: object
          additionalProperties: {type: array, items: {type: string}}
        extra:
          type: object
          additionalProperties: true
    Part:
      type: object
      required: [active]
      properties:
        active: {type: boolean}
        at: {type: string, format: date-time}
