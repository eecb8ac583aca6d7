package dev.myriarch.fleet.gitops.schema;

import dev.myriarch.fleet.gitops.model.TextForm;
import dev.myriarch.fleet.gitops.schema.FieldType.AnyType;
import dev.myriarch.fleet.gitops.schema.FieldType.BoolType;
import dev.myriarch.fleet.gitops.schema.FieldType.ChoiceType;
import dev.myriarch.fleet.gitops.schema.FieldType.DurationType;
import dev.myriarch.fleet.gitops.schema.FieldType.Field;
import dev.myriarch.fleet.gitops.schema.FieldType.FreeMapType;
import dev.myriarch.fleet.gitops.schema.FieldType.KeyForm;
import dev.myriarch.fleet.gitops.schema.FieldType.ListType;
import dev.myriarch.fleet.gitops.schema.FieldType.MapType;
import dev.myriarch.fleet.gitops.schema.FieldType.NameType;
import dev.myriarch.fleet.gitops.schema.FieldType.NumberType;
import dev.myriarch.fleet.gitops.schema.FieldType.ObjectType;
import dev.myriarch.fleet.gitops.schema.FieldType.TextType;
import dev.myriarch.fleet.gitops.schema.FieldType.WrittenType;
import dev.myriarch.lib.base.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The field types, common fields and factory methods from which the schema of each object kind is
 * built.
 */
final class SchemaFields {
    static final FieldType TEXT = text(TextForm.ANY);
    static final FieldType NAME = new NameType();
    static final FieldType BOOL = new BoolType();
    static final FieldType FREE = new FreeMapType();
    static final FieldType ANY = new AnyType();
    static final FieldType NUMBER = new NumberType();
    static final FieldType TEXTS = list(TEXT);
    static final FieldType DURATION = new DurationType(false);
    static final FieldType TIMEOUT = new DurationType(true);
    static final FieldType WRITTEN = new WrittenType();

    /** Attributes, labels and what they are compared with. */
    static final FieldType TEXT_MAP = new MapType(KeyForm.ANY, WRITTEN);

    static final Value NO = Value.of(false);

    static final Field DISPLAY_NAME =
            optional("displayName", TEXT, "Display name; defaults to the object's name.");
    static final Field DESCRIPTION =
            optional("description", TEXT, "What the object is for.").or("");

    /** Another place for the same, in the kinds that have it. */
    static final Field DESCRIPTION_IN_SPEC =
            optional(
                    "description",
                    TEXT,
                    "What the object is for; defaults to the description in metadata.");

    static final ObjectType SELECTOR =
            object(
                    optional("matchAttributes", TEXT_MAP, "Attributes that must match exactly."),
                    optional(
                            "matchExpressions",
                            list(
                                    object(
                                            required(
                                                    "key",
                                                    TEXT,
                                                    "Attribute key; use labels.KEY for a label."),
                                            required(
                                                    "operator",
                                                    choice(
                                                            "In",
                                                            "NotIn",
                                                            "Exists",
                                                            "DoesNotExist",
                                                            "Glob"),
                                                    "How the attribute is compared."),
                                            optional(
                                                    "values",
                                                    list(WRITTEN),
                                                    "Values to compare with; omit for Exists and DoesNotExist."))),
                            "Conditions; all must match."));

    private SchemaFields() {}

    static FieldType text(TextForm form) {
        return new TextType(form);
    }

    static FieldType list(FieldType element) {
        return new ListType(element);
    }

    static FieldType choice(String... values) {
        return new ChoiceType(Arrays.asList(values));
    }

    static ObjectType object(Field... fields) {
        return new ObjectType(Arrays.asList(fields), List.of());
    }

    static Field required(String name, FieldType type, String description) {
        return new Field(
                name, type, true, description, Optional.empty(), List.of(), Optional.empty());
    }

    static Field optional(String name, FieldType type, String description) {
        return new Field(
                name, type, false, description, Optional.empty(), List.of(), Optional.empty());
    }
}
