package io.clusterrecovery.etcd.internal.shared.risks;

/**
 * Names an object in etcd. Journals store it.
 *
 * @param prefix where its cluster keeps its objects; several clusters can share an etcd
 * @param name with its namespace and a slash before it, if it has one
 */
public record ObjectRef(String prefix, Resource resource, String name) {
  public String key() {
    return folder() + name;
  }

  /** {@return the beginning of the keys of all such objects} */
  public String folder() {
    return prefix + resource.folder();
  }

  public String namespace() {
    return name.substring(0, Math.max(name.indexOf('/'), 0));
  }

  /** {@return the object with another key of the same folder} */
  public ObjectRef ofKey(String key) {
    return beside(resource, key.substring(folder().length()));
  }

  /** {@return another object of the same cluster} */
  ObjectRef beside(Resource other, String otherName) {
    return new ObjectRef(prefix, other, otherName);
  }

  @Override
  public String toString() {
    return resource.word() + " " + name;
  }
}
