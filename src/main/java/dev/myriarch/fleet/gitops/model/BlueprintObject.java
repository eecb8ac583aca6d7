package dev.myriarch.fleet.gitops.model;

import dev.myriarch.fleet.blueprint.Blueprint;

/** A blueprint in the repository. */
public record BlueprintObject(
        ObjectMeta meta, String displayName, String description, Blueprint blueprint)
        implements RepositoryObject {}
