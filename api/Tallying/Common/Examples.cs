namespace Actors.Api.Tallying.Common;

/// <summary>Example request and response bodies for the OpenAPI document.</summary>
internal static class Examples
{
    public const string SyncRequest = """
        {"events":[{"certificate":"1b4e28ba-2fa1-4d2e-883f-b9a761bde3fb","event":"11111111-1111-4111-8111-111111111111",
        "timestamp":1795350018.25,"answer":"ask"}],"since":"","now":1795350020.5,"limit":500}
        """;

    public const string SyncResponse = """
        {"err":0,"data":{"timestamp":"phoeceurj71","more":false,
        "events":[{"certificate":"1b4e28ba-2fa1-4d2e-883f-b9a761bde3fb","event":"11111111-1111-4111-8111-111111111111",
        "reader":"3d5c9e0a-7b21-4f6d-8e90-1a2b3c4d5e6f","reader_name":"Door A","timestamp":1795350018.25,"type":"seen",
        "received":1795350020.5,"outcome":"first","answer":"admitted","zone":"main"}],
        "outcomes":{"11111111-1111-4111-8111-111111111111":{"outcome":"first","answer":"admitted","first":{
        "event":"11111111-1111-4111-8111-111111111111","reader":"3d5c9e0a-7b21-4f6d-8e90-1a2b3c4d5e6f",
        "reader_name":"Door A","timestamp":1795350018.25}}},"epoch":"00000000-0000-0000-0000-000000000000"}}
        """;

    public const string ConfigurationResponse = """
        {"reader":{"uuid":"3d5c9e0a-7b21-4f6d-8e90-1a2b3c4d5e6f","name":"Door A","tally":true,
        "id":"3f2504e0-4f89-41d3-9a0c-0305e82c3301","gate":null,"direction":"entry",
        "readableMetadata":["seat"],"validityStart":null,"validityEnd":null,"zone":"main","supervisor":false,
        "holdsNames":false,"walkIns":false,"printsBadges":false},
        "lookupKey":"AAECAwQFBgcICQoLDA0ODw","barcodes":{"hasOnlineOnly":false},
        "snapshotKind":"--s","dataGeneration":0,"sendsTickets":true,"epoch":"00000000-0000-0000-0000-000000000000",
        "campaign":{"slug":"fair","name":"The fair"},"keys":[{"kty":"EC","crv":"P-256","kid":"ugpsPf-Oa44","x":"…",
        "y":"…","alg":"ES256","use":"sig"}],"now":1795350020.5,
        "rules":{"timeZone":"Europe/Paris","zones":{"main":{"name":null,"policy":"afterExit","max":null,"types":null,
        "windows":null,"dayEnds":"00:00","checkOut":false,"capacity":null,"refuseWhenFull":false}},
        "types":{"saturday":{"name":"Saturday","colour":null,
        "windows":[["2027-07-02T22:00:00Z","2027-07-03T22:00:00Z"]]}}}}
        """;

    public const string CertificateChangesResponse = """
        {"err":0,"data":{"cursor":"n1","more":false,"certificates":[{
        "certificate":"1b4e28ba-2fa1-4d2e-883f-b9a761bde3fb","revoked":false,"version":1795350000,"validityStart":null,
        "validityEnd":null,"type":"saturday","blocked":false,"note":null,"revision":1,
        "barcodes":["pX2v0cVdTnq1m4i3sZ8yQw"]}]}}
        """;

    public const string BarcodeLookupRequest = """{"barcode":"zzndgffgyw4tdgcacx6bb3bgemq69cxj"}""";

    public const string QrCodeLookupRequest = """{"text":"AC1:RRQ 90-60KL0YVN6PF"}""";

    public const string ShortCodeLookupResponse = """
        {"err":0,"data":{"certificate":"1b4e28ba-2fa1-4d2e-883f-b9a761bde3fb","data":{"name":"Ada"},
        "validityStart":null,"validityEnd":null,"revoked":false,"version":1795350000,"type":"saturday","blocked":false,
        "note":null,"revision":1}}
        """;

    public const string ReaderSearchRequest = """{"search":"ada@example.org"}""";

    public const string ReaderSearchResponse = """
        {"err":0,"data":{"certificates":[{"certificate":"1b4e28ba-2fa1-4d2e-883f-b9a761bde3fb","data":{"name":"Ada"},
        "validityStart":null,"validityEnd":null,"revoked":false,"version":1795350000,"type":"saturday","blocked":false,
        "note":null,"revision":1}],"more":false}}
        """;

    public const string ReaderContactsResponse = """
        {"err":0,"data":{"readers":[{"reader":"3f2504e0-4f89-41d3-9a0c-0305e82c3301","reader_name":"South door",
        "contact":1795350000.125}]}}
        """;

    public const string WalkInsRequest = """
        {"walkIns":[{"certificate":"6fa459ea-ee8a-4ca4-894e-db77e160355e","firstName":"Ada","surname":"Lovelace",
        "email":"ada@example.org","type":"saturday"}]}
        """;

    public const string WalkInsResponse =
        """{"err":0,"data":{"outcomes":{"6fa459ea-ee8a-4ca4-894e-db77e160355e":{"outcome":"issued"}}}}""";

    public const string RenewWalkInRequest = """{"certificate":"6fa459ea-ee8a-4ca4-894e-db77e160355e"}""";

    public const string RenewWalkInResponse = """{"err":0,"data":{"renewed":true}}""";

    public const string MetadataResponse = """{"err":0,"data":{"seat":"A2"}}""";

    public const string SaveCertificate = """
        {"data":{"name":"Ada"},"metadata":{"seat":"A2"},"validity_start":null,"validity_end":"2036-01-01T00:00:00Z",
        "type":"saturday"}
        """;

    public const string CertificateSaved = """
        {"err":0,"data":{"uuid":"1b4e28ba-2fa1-4d2e-883f-b9a761bde3fb","qrcode_url":
        "https://actors.example.org/qrcode/fair/get-qrcode/1b4e28ba-2fa1-4d2e-883f-b9a761bde3fb?key=pX2v0cVdTnq1m4i3sZ8yQw"}}
        """;

    public const string CertificateResponse = """
        {"err":0,"data":{"uuid":"1b4e28ba-2fa1-4d2e-883f-b9a761bde3fb","qrcode_url":
        "https://actors.example.org/qrcode/fair/get-qrcode/1b4e28ba-2fa1-4d2e-883f-b9a761bde3fb?key=pX2v0cVdTnq1m4i3sZ8yQw",
        "ticket_url":"https://actors.example.org/ticket/fair/1b4e28ba-2fa1-4d2e-883f-b9a761bde3fb?key=pX2v0cVdTnq1m4i3sZ8yQw",
        "qrcode_text":"AC1:…","data":{"name":"Ada"},
        "metadata":{"seat":"A2"},"validity_start":null,"validity_end":"2036-01-01T00:00:00Z","revoked":false,
        "version":1795350000,"code":"7Q2M-X0FD","type":"saturday","blocked":false,"note":null,"barcode_count":0,
        "barcode_hint":null}}
        """;

    public const string SaveReader = """
        {"name":"Door A","readable_metadatas":"seat","enable_tallying":true,"validity_start":null,"validity_end":null,
        "zone":"main","supervisor":false,"walk_ins":false}
        """;

    public const string ReaderSaved = """
        {"err":0,"data":{"uuid":"3d5c9e0a-7b21-4f6d-8e90-1a2b3c4d5e6f","url":
        "https://actors.example.org/qrcode/fair/open-reader/3d5c9e0a-7b21-4f6d-8e90-1a2b3c4d5e6f"}}
        """;

    public const string ReaderResponse = """
        {"err":0,"data":{"uuid":"3d5c9e0a-7b21-4f6d-8e90-1a2b3c4d5e6f","url":
        "https://actors.example.org/qrcode/fair/open-reader/3d5c9e0a-7b21-4f6d-8e90-1a2b3c4d5e6f","name":"Door A",
        "readable_metadatas":"seat",
        "enable_tallying":true,"offline_roster":false,"gate":"North","direction":"entry","validity_start":null,
        "validity_end":null,"zone":"main","supervisor":false,"walk_ins":false}}
        """;
}
