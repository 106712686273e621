namespace Actors.Platform.Tests.OpenApi;

/// <summary>A small OpenAPI document that follows the conventions.</summary>
internal static class SampleDocument
{
    public const string Text = """
        {
          "paths": {
            "/api/desk-lamps": {
              "get": {
                "operationId": "listLamps", "summary": "Lists lamps.",
                "parameters": [{"name": "offset", "in": "query"}, {"name": "limit", "in": "query"}],
                "responses": {
                  "200": {"content": {"application/json": {"schema": {"$ref": "#/components/schemas/Page"}}}},
                  "400": {"content": {"application/problem+json": {"schema": {"required": ["code", "errors"]}}}}
                }
              },
              "post": {
                "operationId": "createLamp", "summary": "Creates a lamp.",
                "requestBody": {"content": {"application/json": {"schema": {"$ref": "#/components/schemas/Lamp"}}}},
                "responses": {"201": {"headers": {"Location": {}}}}
              }
            },
            "/api/desk-lamps/{id}": {
              "get": {
                "operationId": "getLamp", "summary": "Returns a lamp's picture.",
                "responses": {"200": {"content": {"image/png": {}}}}
              },
              "delete": {"operationId": "deleteLamp", "summary": "Deletes a lamp.", "responses": {"204": {}}}
            }
          },
          "components": {
            "schemas": {
              "Page": {
                "required": ["items", "total"],
                "properties": {
                  "items": {"type": "array", "items": {"$ref": "#/components/schemas/Lamp"}},
                  "total": {"type": "integer"}
                }
              },
              "Lamp": {"properties": {"deskId": {"type": "string", "format": "uuid"}}, "additionalProperties": false}
            }
          }
        }
        """;

    public static ApiDocument Parse(string text = Text) => new(JsonNode.Parse(text)!);
}
