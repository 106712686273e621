using System.Text.Encodings.Web;
using Actors.Privacy;

namespace Actors.Api.Privacy;

/// <summary>Writes the machine-readable export. Its property names do not depend on the language.</summary>
internal static class JsonExport
{
    // The file is never embedded in a page, so names can keep their accented letters.
    private static readonly JsonWriterOptions s_options = new()
    {
        Indented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static byte[] Write(IReadOnlyList<ExportedRecord> records, DateTimeOffset exportedAt)
    {
        using var output = new MemoryStream();
        using (var json = new Utf8JsonWriter(output, s_options))
        {
            json.WriteStartObject();
            json.WriteString("exportedAt", exportedAt);
            json.WriteStartArray("records");
            foreach (var record in records)
            {
                WriteRecord(json, record);
            }

            json.WriteEndArray();
            json.WriteEndObject();
        }

        return output.ToArray();
    }

    private static void WriteRecord(Utf8JsonWriter json, ExportedRecord record)
    {
        json.WriteStartObject();
        json.WriteString("kind", record.Reference.Kind);
        json.WriteString("id", record.Reference.Id);
        json.WriteStartObject("data");
        foreach (var section in record.Sections)
        {
            WriteSection(json, section);
        }

        json.WriteEndObject();
        json.WriteStartArray("truncated");
        foreach (var section in record.Sections.Where(section => section.IsTruncated))
        {
            json.WriteStringValue(section.Name);
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    private static void WriteSection(Utf8JsonWriter json, PersonalDataSection section)
    {
        json.WriteStartArray(section.Name);
        foreach (var item in section.Items)
        {
            json.WriteStartObject();
            foreach (var field in item)
            {
                json.WritePropertyName(field.Name);
                JsonSerializer.Serialize(json, field.Value);
            }

            json.WriteEndObject();
        }

        json.WriteEndArray();
    }
}
